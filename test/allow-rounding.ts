import { expect } from 'vitest';

/** Revives recorded JSON so that a fraction matches to 12 digits. The last ones depend on the version of Node.js. */
export const allowRounding = (_key: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isInteger(value)
    ? expect.closeTo(value, 12 - Math.log10(Math.abs(value)))
    : value;
