import { InputError } from '../../errors/input-error.ts';

/** The zones that people mean by an abbreviation. `Intl` would silently choose one, such as Bangladesh for BST. */
const zonesByAbbreviation: readonly (readonly [abbreviation: RegExp, zones: readonly string[]])[] = [
  [/^BST$/i, ['Europe/London', 'Asia/Dhaka']],
  [/^IST$/i, ['Asia/Kolkata', 'Europe/Dublin', 'Asia/Jerusalem']],
  [/^A[DS]T$/i, ['America/Halifax', 'Asia/Riyadh']],
  [/^E[DS]?T$/i, ['America/New_York']],
  [/^C[DS]?T$/i, ['America/Chicago', 'Asia/Shanghai']],
  [/^M[DS]?T$/i, ['America/Denver', 'America/Phoenix']],
  [/^P[DS]?T$/i, ['America/Los_Angeles', 'Asia/Manila']],
  [/^AE[DS]?T$/i, ['Australia/Sydney', 'Australia/Brisbane']],
];

/** The abbreviations that name one zone, and tell whether it has summer time. */
const unambiguous = /^(?:GMT|UCT|[CEMW]ET|[HJ]ST)$/i;

/**
 * Returns the canonical name of the time zone of `--zone`.
 * @throws InputError for an unknown name, an ambiguous abbreviation or a UTC offset.
 */
export function resolveTimeZone(zone: string | undefined): string | undefined {
  if (zone === undefined) return undefined;
  const zones = zonesByAbbreviation.find(([abbreviation]) => abbreviation.test(zone))?.[1] ?? ['Europe/Berlin'];
  const createError = (message: string): InputError =>
    new InputError([
      {
        place: '--zone',
        given: zone,
        message,
        expected: `an IANA time zone name, such as ${zones.join(' or ')}`,
        example: `--zone ${zones[0]}`,
      },
    ]);
  if (/^[a-z]{1,3}t$/i.test(zone) && !unambiguous.test(zone))
    throw createError(`"${zone}" is an abbreviation, which can stand for several time zones`);
  // Newer versions of Node.js accept an offset, and PostgreSQL would reverse its sign.
  if (/^[-+−]/.test(zone)) throw createError('a UTC offset does not tell whether the zone has summer time');
  try {
    return new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions().timeZone;
  } catch {
    throw createError(`unknown time zone "${zone}"`);
  }
}
