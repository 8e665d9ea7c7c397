// Recognizes in-process retries that end within seconds. The plan decides whether its window makes them irrelevant.
import { parseSettingValue } from './parse-value.ts';
import type { Line, SettingsSection } from './section.ts';
import { normalizeSettingName } from './tree.ts';

/**
 * The defaults of Spring Cloud Stream's ConsumerProperties and Spring Boot's RabbitProperties: the number of attempts,
 * and the first and the longest delay in seconds.
 */
const springDefaults = { attempts: 3, first: 1, cap: 10 };
const schedules: Readonly<Partial<Record<string, { readonly prefix: RegExp; readonly multiplier: number }>>> = {
  'spring-cloud-stream': { prefix: /^(?:springcloudstreamdefaultconsumer)?(?:backoff|(?=maxattempts))/, multiplier: 2 },
  'spring-rabbitmq': { prefix: /^(?:simple|direct)retry/, multiplier: 1 },
};
const keys = new Set(['enabled', 'maxattempts', 'maxretries', 'initialinterval', 'maxinterval', 'multiplier']);

const longestSeconds = 60;
/**
 * With more attempts, a schedule does not count as short even if its delays are. Every attempt also runs the handler,
 * for a time that the files do not give.
 */
const mostAttempts = 10;

/** The lines of a section's retry schedule and the sum of its delays, if that is known to be short. */
export function findShortRetry(
  section: SettingsSection,
  all: readonly SettingsSection[],
): { readonly lines: readonly Line[]; readonly seconds: number } | undefined {
  const schedule = schedules[section.kind.id];
  if (schedule === undefined) return undefined;
  const findKey = ({ name }: Line): string =>
    schedule.prefix.test(normalizeSettingName(name)) ? normalizeSettingName(name).replace(schedule.prefix, '') : '';
  // Settings supplied at deployment can override part of the schedule in the files packaged with the application. Read
  // both, and take the largest value of each key.
  const lines = all
    .filter((other) => other === section || (other.kind === section.kind && other.isDeployed !== section.isDeployed))
    .flatMap(({ otherLines = [] }) => otherLines)
    .filter((line) => keys.has(findKey(line)));
  // The unit `share` parses a plain non-negative number. With `ms`, a bare number is in milliseconds, and the result in
  // seconds.
  const read = (key: string, unit: 'ms' | 'share', fallback: number): number => {
    const values = lines
      .filter((line) => findKey(line) === key)
      .map(({ node }) => Number(parseSettingValue(node, unit)));
    return values.length === 0 ? fallback : Math.max(...values);
  };
  const attempts = Math.max(read('maxattempts', 'share', springDefaults.attempts), read('maxretries', 'share', -1) + 1);
  if (!(attempts >= 1 && attempts <= mostAttempts)) return undefined;
  const [first, cap] = [
    read('initialinterval', 'ms', springDefaults.first),
    read('maxinterval', 'ms', springDefaults.cap),
  ];
  const multiplier = read('multiplier', 'share', schedule.multiplier);
  const delays = Array.from({ length: attempts - 1 }, (_, retry) =>
    Math.max(first, Math.min(first * multiplier ** retry, cap)),
  );
  const seconds = delays.reduce((sum, delay) => sum + delay, 0);
  return seconds >= 0 && seconds <= longestSeconds ? { lines, seconds } : undefined;
}
