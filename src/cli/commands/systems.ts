import { InputError } from '../../errors/input-error.ts';
import { listSystemsNamed } from '../../profile/system-names.ts';
import { applyRequirements, findSystem, listSystems, type System, systemIds } from '../../systems/index.ts';
import { command } from '../command.ts';
import { describeUnknownValue } from '../parsing/faults.ts';
import { reportFlags } from '../flags.ts';
import { runReport } from '../report-steps.ts';
import { listMeanings } from '../../model/inputs.ts';

/** `dedup-planner systems`: lists the supported brokers, databases and frameworks, or shows the facts about one. */
export const systems = command({
  positionals: {
    show: { type: 'string', describe: 'Print one system instead of listing them', choices: ['show'] },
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
        read: () => (show === undefined ? listSystems() : getSystem(id)),
        compute: (selection) => selection,
      },
      args,
      io,
    ),
});

function getSystem(id: string | undefined): System {
  if (id === undefined) {
    throw new InputError([
      {
        place: 'systems show',
        message: 'missing system name',
        expected: `one of ${systemIds.join(', ')}`,
        example: 'dedup-planner systems show kafka',
      },
    ]);
  }
  const system = findSystem(listSystemsNamed(id)[0] ?? id);
  const choices = listMeanings(id)[0]?.question?.choices ?? systemIds;
  if (system === undefined) throw new InputError([describeUnknownValue('systems show', id, choices)]);
  // The name may be a product that shares a catalogue entry with others. If so, apply that product's own requirements.
  const product = listMeanings(id).find((each) => each.system === system.id);
  return product ? applyRequirements(system, product) : system;
}
