import { ruleCatalogue as catalogue, type RuleDescription } from '../../model/index.ts';
import { InputError } from '../../errors/input-error.ts';
import { command } from '../command.ts';
import { describeUnknownValue } from '../parsing/faults.ts';
import { reportFlags } from '../flags.ts';
import { runReport } from '../report-steps.ts';

/** `dedup-planner rules`: lists the rules that produce findings, or shows one. */
export const rules = command({
  positionals: {
    show: { type: 'string', describe: 'Print one rule instead of listing them', choices: ['show'] },
    ID: { type: 'string', describe: 'The rule to print' },
  },
  flags: reportFlags('rules'),
  examples: [
    ['rules', 'List every rule with its level and trigger'],
    ['rules show window.not-covered', 'Show one rule and why it matters'],
  ],
  run: ({ show, ID: id, ...args }, io) =>
    runReport(
      {
        document: 'rules',
        read: () => (show === undefined ? catalogue : getRule(id)),
        compute: (selection) => selection,
      },
      args,
      io,
    ),
});

function getRule(id: string | undefined): RuleDescription {
  const ids = catalogue.map((rule) => rule.id);
  if (id === undefined) {
    throw new InputError([
      {
        place: 'rules show',
        message: 'missing rule id',
        expected: `one of ${ids.join(', ')}`,
        example: 'dedup-planner rules show window.not-covered',
      },
    ]);
  }
  const rule = catalogue.find((candidate) => candidate.id === id);
  if (rule === undefined) throw new InputError([describeUnknownValue('rules show', id, ids)]);
  return rule;
}
