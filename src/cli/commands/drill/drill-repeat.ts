import { splitBootstrapList } from '../../../tools/drill/brokers/address.ts';
import { quoteForShell } from '../../../errors/shell-word.ts';
import type { DrillRequest } from '../../../tools/drill/schedule.ts';
import type { DrillArguments } from './drill-arguments.ts';
import { profileFlags, workloadFlags } from '../../flags.ts';

/** Keeps the other parameters, so that the printed command asks for TLS whenever the original did. */
function removeCredentials(text: string | undefined): string | undefined {
  const { first, others } = splitBootstrapList(text ?? '');
  if (!URL.canParse(first)) return undefined;
  const url = new URL(first);
  url.username = '';
  url.password = '';
  for (const [name, value] of new URLSearchParams(url.search)) {
    if (/user|pass|pwd|secret|token|key/i.test(name) || value.includes('-----BEGIN')) url.searchParams.set(name, '***');
    // The JSON options of mysql2 may contain a private key.
    if (name === 'ssl' && value.startsWith('{')) url.searchParams.set(name, 'true');
  }
  return url.href.replace(`//${url.host}`, (start) => [start, ...others].join());
}

/** The command line that repeats a drill, without credentials. */
export function writeRepeatCommand(
  args: DrillArguments,
  { crashes, seed }: Pick<DrillRequest, 'crashes' | 'seed'>,
): string {
  const values: Readonly<Record<string, unknown>> = {
    ...args,
    crashes: String(crashes),
    seed: String(seed),
    broker: removeCredentials(args.broker),
    database: removeCredentials(args.database),
  };
  // Their order decides which of two values of one input counts.
  const inputs = (args.givenFlags ?? []).filter(({ name }) => name in profileFlags || name in workloadFlags);
  const flags = [
    ...inputs.flatMap(({ name, text }) => [`--${name}`, text]),
    ...['crashes', 'cause', 'rate', 'rows', 'seed', 'broker', 'database'].flatMap((name) => {
      const value = values[name];
      return typeof value === 'string' ? [`--${name}`, value] : [];
    }),
  ];
  return ['dedup-planner', 'drill', ...(args.PROFILE === undefined ? [] : [args.PROFILE]), ...flags]
    .map(quoteForShell)
    .join(' ');
}
