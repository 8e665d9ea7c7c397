// The steps on how long dedup keys are kept, and on what operators may do once keys have expired.
import {
  type AssumedDelay,
  cleanupOf,
  type Design,
  findAssumedDelay,
  findKeyTable,
  findResources,
  hasDedupTable,
  hasTable,
  inputNumber,
  isUncleaned,
  type Plan,
  replaysWithoutEnd,
  usesWindow,
} from '../../model/index.ts';
import { findOwningLibrary, flag, hasTrait, isUserEntered } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { type Step, type Template, writeStep } from './step.ts';

function describeRemoval(plan: Plan, design: Design): Template {
  const { profile, figures } = plan;
  const metric = hasDedupTable(design) ? 'narrowCheck.window' : 'window.effective';
  const table = findKeyTable(design);
  if (!figures.has(metric) || !(hasDedupTable(design) || usesWindow(design))) return undefined;
  if (table && (isUncleaned(profile, table.role) || figures.get(metric)?.grows))
    return 'As stated, ids are kept forever.';
  const rows = hasTable(design, 'call-results') ? 'results' : 'ids';
  if (table === undefined || findOwningLibrary(profile)) return `Keep ${rows} for {${metric}}.`;
  const method = cleanupOf(profile, table);
  // A cleanup counts from the oldest unprocessed message. A sender that pushes leaves none waiting.
  const canLag = flag(profile, 'source.pushes') !== true;
  if (method === 'ttl')
    return `Let ${rows} expire after {${metric}}${canLag ? '. Consumer lag counts towards that time' : ''}.`;
  const when = `after {${metric}}${canLag ? ' plus any consumer lag' : ''}`;
  if (method === 'delete') return `Delete ${rows} in batches, ${when}.`;
  const interval = findResources(plan, design)?.partitionInterval;
  const length = interval === undefined ? '' : ` of ${printEstimate(interval, 's')}`;
  return `Create partitions${length} ahead. Drop each ${when}, counted from its end.`;
}

/** For a service in which only some events can be resent: what the others need. */
function describeShare({ profile, figures }: Plan, design: Design): Template {
  const share = inputNumber(profile, 'producer.upstreamShare');
  if (!hasDedupTable(design) || !(share > 0 && share < 1)) return undefined;
  const only = `Only the events that can be resent (${printEstimate(share, 'share')} of them) need`;
  return figures.has('narrowCheck.otherWindow')
    ? `${only} that long; the others need {narrowCheck.otherWindow}.`
    : `${only} a row.`;
}

/** A stated redrive delay can be far longer than the window of a dedup table. */
const describeRedrive = ({ dedupTableWindow, profile }: Plan, design: Design): Template =>
  hasDedupTable(design) &&
  isUserEntered(profile.inputs.get('horizons.deadLetter')) &&
  dedupTableWindow?.delays.some(({ removedBy }) => removedBy === 'dead-letters')
    ? 'Keep the id of a dead letter until it is redriven.'
    : undefined;

const operatorLimits: Readonly<Record<AssumedDelay['id'], string>> = {
  replay: 'Replay by time, at most {window.effective} back, because records can be {assumed.replay} old.',
  deadLetter:
    'A dead letter can be {assumed.deadLetter} old: check by hand before you redrive one past {window.effective}.',
  redelivery: 'Before you redrive a message older than {window.effective}, check that it was not applied.',
};

/** How far back an operator may go, if the source can still have messages whose keys have expired. */
function limitOperators({ profile, figures }: Plan, design: Design): Template {
  const window = figures.get('window.effective');
  if (window === undefined || window.grows || !usesWindow(design) || hasTable(design, 'call-results')) return undefined;
  if (hasTrait(profile, 'source', 'answers-callers')) return 'Document that a later retry counts as a new request.';
  if (replaysWithoutEnd(profile))
    return 'Replay by time, at most {window.effective} back, because the log deletes nothing.';
  const assumed = findAssumedDelay((id) => figures.get(id)?.value);
  return assumed && assumed.seconds > window.value ? operatorLimits[assumed.id] : undefined;
}

export const listCleanupSteps = (plan: Plan, design: Design): readonly Step[] => [
  ...writeStep(plan, 'cleanup', describeRemoval(plan, design), describeShare(plan, design)),
  ...writeStep(plan, 'cleanup', describeRedrive(plan, design)),
  ...writeStep(plan, 'cleanup', limitOperators(plan, design)),
];
