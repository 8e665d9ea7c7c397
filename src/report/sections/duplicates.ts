import type { Plan } from '../../model/index.ts';

/** The causes of each hop, as their figures are called. */
const hops = [
  { total: 'hop1', causes: ['producerRetry', 'upstreamResend', 'outboxRelay'] },
  { total: 'hop2', causes: ['consumerCrash', 'rebalance', 'leaseExpiry', 'fullBuffer', 'lateRun', 'handlerError'] },
] as const;

/** Mean and worst. */
const idsOf = (cause: string): readonly string[] => [`duplicates.${cause}`, `duplicates.${cause}Worst`];

/** The worst case of the relay includes what other relays publish again, for which nothing has to crash. */
function nameRelays({ figures }: Plan, cause: string): string | undefined {
  const has = (id: string): boolean => (figures.get(id)?.value ?? 0) > 0;
  if (cause !== 'outboxRelay' || !has('outbox.copiedPerDay')) return undefined;
  return has('duplicates.outboxRelay') ? 'competing relays and relay crashes' : 'competing relays';
}

/** A crash causes a rebalance too. */
const nameRebalances = ({ figures }: Plan, cause: string): string | undefined =>
  cause === 'rebalance' && (figures.get('duplicates.consumerCrashWorst')?.value ?? 0) > 0
    ? 'other rebalances'
    : undefined;

/** The causes as a summary names them. */
const plurals: Readonly<Record<(typeof hops)[number]['causes'][number], string>> = {
  producerRetry: 'producer retries',
  upstreamResend: 'resends',
  outboxRelay: 'relay crashes',
  rebalance: 'rebalances',
  consumerCrash: 'consumer crashes',
  leaseExpiry: 'slow messages',
  fullBuffer: 'prefetch timeouts',
  lateRun: 'runs past a deadline',
  handlerError: 'handler errors',
};

/** Every cause, with the ids of its mean and its worst case. */
export const listCauses = (plan: Plan): readonly { readonly words: string; readonly ids: readonly string[] }[] =>
  hops.flatMap(({ causes }) =>
    causes.map((cause) => ({
      words: nameRelays(plan, cause) ?? nameRebalances(plan, cause) ?? plurals[cause],
      ids: idsOf(cause),
    })),
  );
