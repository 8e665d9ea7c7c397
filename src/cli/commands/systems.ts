import { InputError } from '../../errors/input-error.ts';
import { listSystemsNamed } from '../../profile/system-names.ts';
import { applyRequirements, findSystem, listSystems, type System, systemIds } from '../../systems/index.ts';
import { command } from '../command.ts';
import { type Catalogue, selectEntry } from '../parsing/catalogue-entry.ts';
import { describeUnknownValue } from '../parsing/faults.ts';
import { reportFlags } from '../flags.ts';
import { runReport } from '../report-steps.ts';
import { listMeanings } from '../../model/inputs.ts';

const catalogue: Catalogue<System> = {
  command: 'systems',
  noun: 'system name',
  example: 'kafka',
  names: systemIds,
  find: findNamedSystem,
};

/** `dedup-planner systems`: lists the supported brokers, databases and frameworks, or shows the facts about one. */
export const systems = command({
  positionals: {
    show: { type: 'string', describe: 'Optional before NAME' },
    NAME: { type: 'string', describe: 'The system to print' },
  },
  flags: reportFlags('systems'),
  examples: [
    ['systems', 'List the systems and how each handles duplicates'],
    ['systems show sqs-fifo', 'Show the facts about one system, with sources'],
    ['systems show kafka --format json', 'Print the facts as JSON'],
  ],
  run: ({ show, NAME: id, ...args }, io) =>
    runReport(
      {
        document: 'systems',
        read: () => selectEntry(catalogue, show, id) ?? listSystems(),
        compute: (selection) => selection,
      },
      args,
      io,
    ),
});

/** @throws InputError for a name that can mean several systems. */
function findNamedSystem(id: string): System | undefined {
  const system = findSystem(listSystemsNamed(id)[0] ?? id);
  if (system === undefined) {
    const choices = listMeanings(id)[0]?.question?.choices;
    if (choices === undefined) return undefined;
    throw new InputError([describeUnknownValue('systems show', id, choices)]);
  }
  // The name may be a product that shares a catalogue entry with others. If so, apply that product's own requirements.
  const product = listMeanings(id).find((each) => each.system === system.id);
  return product ? applyRequirements(system, product) : system;
}
