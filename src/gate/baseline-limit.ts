// Budgets that limit how far a metric may change from the baseline, the earlier plan that a change is compared with.
// "Base units" are the metric's own units, except that rates per day are converted to rates per second.
import { parseQuantity, type Unit } from '../units/index.ts';
import { toBase } from './dimension.ts';
import { rejectExpression } from './problem.ts';

/** How far a metric may move from its value in the baseline plan. */
export interface BaselineLimit {
  /** The limit as the user wrote it, starting with its sign: `+10%`. */
  readonly written: string;
  /** The direction in which change is limited. With `up`, any decrease passes, and with `down`, any increase. */
  readonly direction: 'up' | 'down' | 'both';
  /** With `relative`, `amount` is a fraction of the baseline value. With `absolute`, it is in base units. */
  readonly kind: 'relative' | 'absolute';
  readonly amount: number;
  /** A change up to this size, in base units, always passes, however large it is as a percentage. */
  readonly floor?: number;
}

const directions: Readonly<Record<string, BaselineLimit['direction']>> = { '+': 'up', '-': 'down', '±': 'both' };

/**
 * Parses a limit such as `+10%` (at most 10% above the baseline), `-0.5` (at most 0.5 below it) or `±5 GB`. A
 * percentage is always relative to the baseline value, even if the metric is itself a percentage. `unit` is the
 * metric's unit, and is undefined for an expression such as bytes × rows.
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
    return rejectExpression(`baseline "${text}" needs a sign and an amount`, {
      expected,
      example: '+10%',
      ...(/^\d/.test(written) ? { suggestion: `+${written}` } : {}),
    });
  }
  const percentText = /^(.*?)\s*%$/u.exec(amount)?.[1];
  const result = percentText === undefined ? parseQuantity(amount, unit ?? '1') : parseQuantity(percentText, '1');
  if (!result.ok) return rejectExpression(`invalid baseline: ${result.problem.reason}`, { expected, example: '+10%' });
  if (percentText !== undefined) return { written, direction, kind: 'relative', amount: result.value / 100 };
  if (unit === undefined)
    return rejectExpression('this expression has no standard unit, so its baseline limit must be relative', {
      expected: 'a percentage',
      example: '+10%',
    });
  return { written, direction, kind: 'absolute', amount: toBase(result.value, unit) };
}

/**
 * Parses a budget's `floor` to base units. A floor has no direction, but a leading `+` or `±` is accepted because users
 * write `+1 GB` next to `+10%`.
 */
export function readFloor(text: string, unit: Unit | undefined): number {
  const hints = { expected: 'the change that always passes, in the unit of the metric', example: 'floor: 1 GB' };
  if (unit === undefined)
    return rejectExpression('this expression has no standard unit, so it cannot have a floor', hints);
  const result = parseQuantity(text.replace(/^\s*[+±]/, ''), unit);
  return result.ok ? toBase(result.value, unit) : rejectExpression(`invalid floor: ${result.problem.reason}`, hints);
}

/** The lowest and highest value that the limit allows, given the baseline value. All are in base units. */
export function computeAllowedRange(
  limit: BaselineLimit,
  baseline: number,
): { readonly lowest: number; readonly highest: number } {
  const allowedChange = Math.max(
    limit.kind === 'relative' ? Math.abs(baseline) * limit.amount : limit.amount,
    limit.floor ?? 0,
  );
  return {
    lowest: limit.direction === 'up' ? -Infinity : baseline - allowedChange,
    highest: limit.direction === 'down' ? Infinity : baseline + allowedChange,
  };
}
