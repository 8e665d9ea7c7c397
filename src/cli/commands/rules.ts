import { ruleCatalogue, type RuleDescription } from '../../model/index.ts';
import { command } from '../command.ts';
import { type Catalogue, selectEntry } from '../parsing/catalogue-entry.ts';
import { reportFlags } from '../flags.ts';
import { runReport } from '../report-steps.ts';

const catalogue: Catalogue<RuleDescription> = {
  command: 'rules',
  noun: 'rule id',
  example: 'window.not-covered',
  names: ruleCatalogue.map(({ id }) => id),
  find: (name) => ruleCatalogue.find(({ id }) => id === name),
};

/** `dedup-planner rules`: lists the rules that produce findings, or shows one. */
export const rules = command({
  positionals: {
    show: { type: 'string', describe: 'Optional before ID' },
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
        read: () => selectEntry(catalogue, show, id) ?? ruleCatalogue,
        compute: (selection) => selection,
      },
      args,
      io,
    ),
});
