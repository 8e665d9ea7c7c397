// What the laws in this folder share. docs/architecture.md lists them.
import type { Plan } from '../../../src/index.ts';
import { roles } from '../../../src/model/inputs.ts';
import { inputs } from '../../../src/model/inputs/index.ts';
import { listSystems, type Role } from '../../../src/systems/index.ts';
import type { Given } from '../given.ts';
import { listProblems } from '../soundness/matrix.ts';

const systems = listSystems();

const listIds = (role: Role) => systems.filter((system) => system.roles.includes(role)).map(({ id }) => id);

export const designNames: readonly string[] = inputs.design.choices;

/** Every system in each of its roles. An effect is tried on a log and on a queue. */
export const routes: readonly Given[] = [
  ...listIds('source').map((source) => ({ source, database: 'postgres' })),
  ...listIds('effect').flatMap((database) => ['kafka', 'sqs'].map((source) => ({ source, database }))),
  ...listIds('producer').map((producer) => ({
    source: listIds('source').includes(producer) ? producer : 'kafka',
    database: 'mysql',
    'producer.system': producer,
  })),
];

/** The systems, requirements and verdict of a plan. */
export const summarizeVerdict = (planned: Plan) => ({
  // kafka-consumer is the consuming half of kafka.
  systems: roles.flatMap((role) => planned.profile.systems?.[role]?.id.replace('kafka-consumer', 'kafka') ?? []),
  design: planned.selected.key,
  safe: planned.verdict.safe,
  problems: listProblems(planned)
    .map(({ level, rule }) => `${level} ${rule}`)
    .toSorted(),
  requirements: planned.verdict.requirements
    .map(({ id, state }) => `${id.replace('kafka-consumer', 'kafka')} ${state}`)
    .toSorted(),
});
