import type { Plan } from '../model/index.ts';
import type { Fault } from '../profile/index.ts';
import { readSourceKind, resolveKey } from '../profile/short-names.ts';
import { type Changes, type Edits, listRestatedFlags, omitChange } from './edits.ts';
import type { EmbeddedData } from './embedded.ts';
import { replan } from './replan.ts';
import { type Summary, summarize } from './summary.ts';

interface ValidPart {
  /** The edits without the invalid changes. */
  readonly valid: Edits;
  readonly plan: Plan;
  readonly repriced?: Fault;
  /** The errors of each change that the plan leaves out, by its path. */
  readonly rejected: ReadonlyMap<string, readonly Fault[]>;
}

/** What the page shows. It follows from the edits alone, so a link opens the page that its sender saw. */
export interface PageState extends ValidPart, Summary {
  readonly edits: Edits;
  /** Whether the plan is the one that the page was saved with. */
  readonly isOriginal: boolean;
  /** The text of each field that shows what the user typed, and not the value in the plan. */
  readonly texts: Changes;
  /** The messages about each change, by its path. */
  readonly faults: ReadonlyMap<string, readonly Fault[]>;
}

/** Plans with the valid changes. Of several changes that contradict each other, the latest is left out. */
function planValidPart(page: EmbeddedData, edits: Edits): ValidPart {
  const result = replan(page, edits);
  if (result.ok) return { ...result, valid: edits, rejected: new Map() };
  const listCaused = (path: string): readonly Fault[] => {
    const without = replan(page, omitChange(edits, path));
    return result.faults.filter(({ place }) => without.ok || without.faults.every((other) => other.place !== place));
  };
  const latestFirst = [...edits.changes.keys()].toReversed();
  const cause = latestFirst.find((path) => listCaused(path).length > 0);
  const path = cause ?? latestFirst[0];
  if (path === undefined) throw new Error('the profile of this page cannot be planned');
  const rest = planValidPart(page, omitChange(edits, path));
  return {
    ...rest,
    rejected: new Map(rest.rejected).set(path, cause === undefined ? result.faults : listCaused(path)),
  };
}

export function deriveState(page: EmbeddedData, edits: Edits): PageState {
  const part = planValidPart(page, edits);
  const { plan, valid, rejected, repriced } = part;
  const kind = readSourceKind(plan.profile);
  const restated = listRestatedFlags(page, edits).map(({ path, text }) => [resolveKey(path, kind), text] as const);
  return {
    ...part,
    ...summarize(page, valid, plan, true),
    edits,
    isOriginal: valid.preset === undefined && valid.changes.size === 0,
    texts: new Map([...restated, ...edits.changes]),
    // A cloud that the user did not select here is no error of its field.
    faults:
      repriced && valid.changes.has(repriced.place) ? new Map(rejected).set(repriced.place, [repriced]) : rejected,
  };
}
