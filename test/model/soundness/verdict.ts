import { assessDesignIn, isKept, listObjections, usesOutbox } from '../../../src/model/index.ts';
import { withValues } from '../../../src/model/inputs/profile.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { plainText } from '../../../src/report/content.ts';
import { listOtherLimits } from '../../../src/report/sections/limits.ts';
import { listLimits } from '../inspect.ts';
import { planFully, type Property } from './properties.ts';
import { nameFlagOrKey } from '../../../src/profile/input-names.ts';

const agrees: Property = ({ planned }) => {
  const { verdict, findings, review } = planned;
  const { parts } = answerOf(planned);
  const hasTick = parts.some((part) => part.kind === 'statement' && part.mark === '✓');
  const [problems, objections] = [findings.filter(({ level }) => level !== 'info'), listObjections(verdict)].map(
    (list) =>
      list
        .map(({ rule, level }) => `${level} ${rule}`)
        .toSorted()
        .join(),
  );
  const ids = verdict.requirements.map(({ id }) => id);
  return [
    hasTick !== verdict.safe && 'the mark differs from the verdict',
    problems !== objections && `the exit code reads ${objections}, but the findings are ${problems}`,
    verdict.safe && review !== undefined && !isKept(review) && `a tick for a design that is ${review.verdict}`,
    verdict.safe && listLimits(planned).length > 0 && 'a tick for a design that does not fit',
    new Set(ids).size < ids.length && `an id occurs twice: ${ids.join()}`,
    parts.some(
      (part) =>
        part.topic === 'safe-if' &&
        part.kind === 'line' &&
        part.sentences.length > (usesOutbox(planned.profile) ? 5 : 4),
    ) && 'more conditions than the form has',
    ...verdict.requirements.map(
      ({ id, state, rule }) => state === 'broken' && rule === undefined && `${id} has no finding`,
    ),
    ...verdict.requirements.map(({ id, state, level }) => state !== 'broken' && level === 'failure' && `${id} fails`),
  ];
};

/** The delays and limits that a random service can state, and that have no default. */
const limits =
  /^(?:horizons\.|producer\.upstreamHorizon|inbox\.freeDisk|provision\.existing|consumer\.(?:instances|workTime|slowTime))/;

const deletionIsNamed: Property = ({ planned, given }) => {
  if (!planned.findings.some(({ level }) => level === 'failure')) return undefined;
  return Object.keys(given)
    .filter((path) => limits.test(path))
    .map((path) => {
      const { [path]: _, ...rest } = given;
      const after = planFully(rest);
      const { parts, quotedLimits } = answerOf(after, undefined, 'full');
      const conditions = parts.flatMap((part) =>
        part.topic === 'safe-if' && part.kind === 'line' ? part.sentences : [],
      );
      const isNamed = [...conditions, ...listOtherLimits(after, after.selected.key, quotedLimits)].some((text) =>
        plainText(text).includes(nameFlagOrKey(path, after.profile)),
      );
      // Another design may not depend on that input at all.
      return after.verdict.safe && after.selected.key === planned.selected.key && !isNamed && `a tick without ${path}`;
    });
};

/** The limit must be real: a delay just below it is within the window. */
const limitsHold: Property = ({ planned, dice }) => {
  const open = planned.verdict.requirements.filter(({ state, seconds }) => state === 'open' && seconds !== undefined);
  if (!planned.verdict.safe || open.length === 0) return undefined;
  const {
    id,
    inputs: [input = ''],
    seconds = 0,
  } = dice.pick(open);
  const values = {
    // Otherwise the relay is assumed to be down for as long as the consumers.
    ...(open.some((each) => each.id === 'delay.outbox') && { 'outbox.outage': 1 }),
    [input]: 0.99 * seconds,
    'inbox.window': planned.figures.get('window.configured')?.value,
    'inbox.shortWindow.length': planned.figures.get('narrowCheck.window')?.value,
  };
  const { uncovered } = assessDesignIn(withValues(planned.profile, values), planned.selected.key);
  return uncovered.map((late) => `${id} allows ${seconds} s, but then ${late.label} comes after ${late.delay} s`);
};

export const verdictProperties: Readonly<Record<string, Property>> = {
  'the mark, the review and the exit code agree with the verdict': agrees,
  'deleting a delay or limit turns no failure into a tick, unless the full report names it': deletionIsNamed,
  'a delay within its limit is covered': limitsHold,
};
