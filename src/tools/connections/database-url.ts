import { hidePassword } from '../../errors/password.ts';
import { parseStore } from './store-url.ts';

/** Any URL or libpq connection string counts, so that a password is never echoed as a missing file. */
export const isDatabaseUrl = (operand: string): boolean => /^[a-z][\w+:.-]+:\/|\bpassword=/i.test(operand);

/** A `--from` value without credentials. */
export const labelSource = (operand: string): string =>
  isDatabaseUrl(operand) ? parseStore(operand, {}, '--from').label : hidePassword(operand);
