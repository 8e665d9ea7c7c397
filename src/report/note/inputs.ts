// The section of a design note (a Markdown document about a plan) that lists the plan's inputs.
import { isMap, isSeq, visit } from 'yaml';
import { type Plan, plan as planProfile } from '../../model/index.ts';
import { joinWords, type Profile } from '../../model/inputs.ts';
import { compareCopy, repairCopy } from '../../profile/copies.ts';
import { findExtendedPreset, presetSources } from '../../profile/embedded-presets.ts';
import { codeBlock, markdownText } from '../markdown/blocks.ts';
import { createDocument, listStatedLines } from '../plan/profile-files.ts';
import { describeGroup } from '../sections/inputs.ts';
import { listApplicableInputs, omitUndefined } from '../template.ts';

const [profileName, pricesName] = ['service.yaml', 'prices.yaml'];

/** Prints a profile as YAML. The name and description are left out, because the design note starts with them. */
function printProfile({ name: _name, description: _description, ...profile }: Profile): string {
  const document = createDocument(profile, listStatedLines(profile, pricesName));
  // Print each mapping in a list, such as a column definition, on one line.
  visit(document, (_key, node, path) => {
    if (isMap(node) && isSeq(path.at(-1))) node.flow = true;
  });
  return document.toString({ lineWidth: 0, blockQuote: false });
}

/** The stated inputs, as a profile that reproduces the plan. */
export function renderInputs(plan: Plan): readonly string[] {
  const { priceFile } = plan.profile;
  const sources = { ...presetSources, ...(priceFile && { file: () => priceFile }) };
  // A baseline can have added findings, which no profile reproduces.
  const original = planProfile(plan.profile, { details: false });
  const { profile, differences } = repairCopy(plan.profile, (each) =>
    compareCopy(original, { name: profileName, text: printProfile(each) }, sources),
  );
  const preset = findExtendedPreset(profile);
  const inherited = listApplicableInputs(profile).filter(({ origin }) => origin.kind === 'preset');
  const sampling = plan.uncertainty ? ` --samples ${plan.uncertainty.samples} --seed ${plan.uncertainty.seed}` : '';
  return omitUndefined([
    markdownText([
      'To reproduce this plan, save these inputs as ',
      { code: profileName },
      ' and run ',
      { code: `dedup-planner plan ${profileName}${sampling}` },
      priceFile ? ". You also need the author's price file." : '.',
    ]),
    codeBlock('yaml', printProfile(profile)),
    preset && markdownText(describeGroup(plan, 'From the preset', inherited)),
    differences.length === 0
      ? undefined
      : markdownText(
          `This copy of the original inputs is not exact: it ${joinWords(differences.map(({ text }) => text))}.`,
        ),
  ]);
}
