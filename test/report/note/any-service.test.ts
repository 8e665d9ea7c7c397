import { expect, it } from 'vitest';
import { loadProfile, plan, renderMarkdown } from '../../../src/index.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { plainText } from '../../../src/report/content.ts';
import { printHeadline } from '../../../src/report/headline.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../../model/given.ts';
import { Dice, drawService } from '../../model/soundness/services.ts';
import { printFlags } from '../../model/soundness/suite.ts';
import { listCalculations, listWrongLines } from './reader.ts';

const variants: readonly Given[] = [{}, {}, { design: 'inbox-table' }, { design: 'stored-offsets' }];

const listSentences = (text: string): readonly string[] =>
  text
    .split(/\n|(?<=\.) /)
    .map((each) => each.replace(/^(?:- (?:\[.\] )?|\d\. )?(?:\*\*.*?\*\* ?)?/, ''))
    .filter((each) => each.length > 50);

function listFaults(given: Given): readonly string[] {
  const planned = plan(loadProfile({ values: given }), { details: false, trials: false });
  const note = renderMarkdown(planned);
  const { comparison, parts } = answerOf(planned);
  const [opening = '', ...sections] = note.replaceAll(/```.*?```/gs, '').split('### ');
  const results = listCalculations(note).map((line) => line.replace(/.* = /, '').replace(/ after one year/, ''));
  const size = parts.some(({ topic }) => topic === 'size') ? comparison.toBuild?.figures.size : undefined;
  const [, space] = /\*\*Provision:.*?([\d.,]+ \w?B) of (?:disk|RAM)/.exec(opening) ?? [];
  // Ten times the load is another plan, in which a rule that the fix had cleared can warn again.
  const added = listSentences(sections.join('\n').replace(/^- At ten times .*/m, ''));
  return [
    ...listWrongLines(note),
    ...[size?.value && !size.grows && plainText(printHeadline(size)), space]
      .filter((figure) => figure && !results.includes(figure))
      .map((figure) => `no arithmetic for ${figure}`),
    ...listSentences(opening).flatMap((each) => (added.includes(each) ? `twice: ${each}` : [])),
    ...(note.match(/Ruled out|not with these settings/g) ?? []),
  ];
}

it('the note of any service derives its size and its disk, and repeats no sentence of its opening', () => {
  const faults = Array.from({ length: byEffort(50, 1500) }, (_, seed) => {
    const { bare, given } = drawService(seed);
    const values = { ...new Dice(seed + 2 ** 40).pick(variants), ...(seed % 3 === 0 ? bare : given) };
    return listFaults(values).map((fault) => `${printFlags(values)}: ${fault}`);
  });
  expect(faults.flat()).toEqual([]);
}, 600_000);

it.each([
  ['PostgreSQL', { database: 'postgres', throughput: '400/s', 'inbox.freeDisk': '50GB', window: '1h' }],
  ['MySQL', { database: 'mysql', throughput: '900/s', window: '1h' }],
])('gives the reason against a unique key once on %s', (_name, values) => {
  const note = renderMarkdown(plan(loadProfile({ values: { source: 'sqs', effect: 'insert', ...values } })));
  expect(note.match(/A unique key on your own rows/g)).toHaveLength(1);
});
