// Notes and errors for generated scripts, on introducing a design to a service that is already running.
import type { Plan } from '../model/index.ts';
import { listSpecs } from './design.ts';
import type { Log } from './log.ts';

export const adoptionTitle = '"Adopting a design"';

/** Names the page by its title, because users keep a script in their own repository, where a path would not resolve. */
export const adoptionPage = `${adoptionTitle} in the dedup-planner manual`;

export const describeAdoption = (plan: Plan): readonly string[] =>
  listSpecs(plan, 'consumer').length === 0 ? [] : [`If the service is already running, first read ${adoptionPage}.`];

/** Notes on registering a partition, which gives it its first stored offset. They are the same for every store. */
export const describeRegistration = ({ notes }: Log): readonly string[] => [
  `At start-up, register a partition only if the group has never consumed it. ${notes.start}`,
  `To adopt this design in a running service, stop the old consumers cleanly, and then register every partition once. ${notes.adopt} Never adopt at start-up: if a restore has lost a stored offset, it would skip records.`,
];

export const describeMissingOffset = ({ notes }: Log): string =>
  `If the group has consumed a partition that has no stored offset, stop: starting from its first record would apply every record again. ${notes.commit}`;

/** The error for a partition without a stored offset: the text before and after the name of the partition. */
export const missingOffsetError = [
  'The partition is not registered: ',
  ` has no stored offset. See ${adoptionPage}.`,
] as const;
