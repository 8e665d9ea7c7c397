import { parseQuantity, type Unit } from '../units/index.ts';
import { toBase } from './dimension.ts';
import { refuse } from './problem.ts';

/** How far a number may move from its value in the baseline plan; `both` ways where no direction is excused. */
export interface BaselineLimit {
  /** As it was written, its sign first. */
  readonly written: string;
  readonly direction: 'up' | 'down' | 'both';
  /** `relative`: a share of the baseline's value; `absolute`: base quantities. */
  readonly kind: 'relative' | 'absolute';
  readonly amount: number;
  /** A change that passes however large it is as a percentage, in base quantities. */
  readonly floor?: number;
}

const directions: Readonly<Record<string, BaselineLimit['direction']>> = { '+': 'up', '-': 'down', '±': 'both' };

/**
 * Reads a limit against a baseline: `+10%` (at most a tenth above it), `-0.5` (at most so far below), `±5 GB`. A
 * percentage is always of the baseline's value, also where the number itself is a share.
 */
export function readBaselineLimit(text: string, unit: Unit | undefined): BaselineLimit {
  const written = text
    .trim()
    .replaceAll('−', '-')
    .replace(/^\+\/?-/, '±');
  const direction = directions[written.slice(0, 1)];
  const amount = written.slice(1).trim();
  const expected = 'the allowed change with its sign: +10%, -10%, ±10%, or a quantity such as +5 GB';
  if (direction === undefined || amount === '') {
    return refuse(`baseline "${text}" needs a sign and an amount`, {
      expected,
      example: '+10%',
      ...(/^\d/.test(written) ? { suggestion: `+${written}` } : {}),
    });
  }
  const share = /^(.*?)\s*%$/u.exec(amount)?.[1];
  const reading = share === undefined ? parseQuantity(amount, unit ?? '1') : parseQuantity(share, '1');
  if (!reading.ok) return refuse(`invalid baseline: ${reading.problem.reason}`, { expected, example: '+10%' });
  if (share !== undefined) return { written, direction, kind: 'relative', amount: reading.value / 100 };
  if (unit === undefined)
    return refuse('this expression has no standard unit, so its baseline limit must be relative', {
      expected: 'a percentage',
      example: '+10%',
    });
  return { written, direction, kind: 'absolute', amount: toBase(reading.value, unit) };
}

/** Reads the `floor` of a budget. It has no direction of its own, but people write `+1 GB` next to `+10%`. */
export function readFloor(text: string, unit: Unit | undefined): number {
  const parts = { expected: 'the change that always passes, in the unit of the metric', example: 'floor: 1 GB' };
  if (unit === undefined) return refuse('this expression has no standard unit, so it cannot have a floor', parts);
  const reading = parseQuantity(text.replace(/^\s*[+±]/, ''), unit);
  return reading.ok ? toBase(reading.value, unit) : refuse(`invalid floor: ${reading.problem.reason}`, parts);
}

/** The bounds that a baseline's value sets, both in base quantities. */
export function boundsOf(
  limit: BaselineLimit,
  baseline: number,
): { readonly lowest: number; readonly highest: number } {
  const room = Math.max(limit.kind === 'relative' ? Math.abs(baseline) * limit.amount : limit.amount, limit.floor ?? 0);
  return {
    lowest: limit.direction === 'up' ? -Infinity : baseline - room,
    highest: limit.direction === 'down' ? Infinity : baseline + room,
  };
}
