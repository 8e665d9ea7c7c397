// The section of a design note (a Markdown document about a plan) that lists the plan's inputs.
import { type Document, isMap, isSeq, visit } from 'yaml';
import type { Plan } from '../../model/index.ts';
import { inputAt, joinWords } from '../../model/inputs.ts';
import { findExtendedPreset } from '../../profile/embedded-presets.ts';
import { codeBlock, markdownText } from '../markdown/blocks.ts';
import { printCopy } from '../plan/profile-files.ts';
import { describeGroup } from '../sections/inputs.ts';
import { listApplicableInputs, omitUndefined } from '../template.ts';

const [profileName, pricesName] = ['service.yaml', 'prices.yaml'];

function printProfile(document: Document): string {
  // Print each mapping in a list, such as a column definition, on one line.
  visit(document, (_key, node, path) => {
    if (isMap(node) && isSeq(path.at(-1))) node.flow = true;
  });
  return document.toString({ lineWidth: 0, blockQuote: false });
}

/** The stated inputs and the planner's choices, as a profile that reproduces the plan. */
export function renderInputs(plan: Plan): readonly string[] {
  const { priceFile } = plan.profile;
  // The name and description are left out, because the design note starts with them.
  const { name: _name, description: _description, ...unnamed } = plan.profile;
  const { profile, differences, text: yaml } = printCopy(unnamed, pricesName, printProfile);
  const preset = findExtendedPreset(profile);
  // The note names the preset's systems and choices in words, so only its amounts remain to be listed.
  const inherited = listApplicableInputs(profile).filter(
    ({ origin, path }) => origin.kind === 'preset' && inputAt(path)?.kind === 'quantity',
  );
  const sampling = plan.uncertainty ? ` --samples ${plan.uncertainty.samples} --seed ${plan.uncertainty.seed}` : '';
  return omitUndefined([
    markdownText([
      'To reproduce this plan, save these inputs as ',
      { code: profileName },
      ' and run ',
      { code: `dedup-planner plan ${profileName}${sampling}` },
      priceFile ? ". You also need the author's price file." : '.',
    ]),
    codeBlock('yaml', yaml),
    preset && inherited.length > 0 ? markdownText(describeGroup(plan, 'From the preset', inherited)) : undefined,
    differences.length === 0
      ? undefined
      : markdownText(
          `This copy of the original inputs is not exact: it ${joinWords(differences.map(({ text }) => text))}.`,
        ),
  ]);
}
