import type { Plan } from '../../model/index.ts';

/** The causes of duplicates on the producer side (`hop1`) and consumer side (`hop2`), as named in metric ids. */
const causesBySide = [
  { total: 'hop1', causes: ['producerRetry', 'upstreamResend', 'outboxRelay'] },
  { total: 'hop2', causes: ['consumerCrash', 'rebalance', 'leaseExpiry', 'fullBuffer', 'lateRun', 'handlerError'] },
] as const;

/** The ids of the metrics for a cause's mean and worst-case number of duplicates. */
const idsOf = (cause: string): readonly string[] => [`duplicates.${cause}`, `duplicates.${cause}Worst`];

/**
 * The label for the outbox relay's duplicates if several relays publish the same rows. The worst case then includes
 * duplicates that need no crash, so the default label "relay crashes" would be wrong.
 */
function nameRelays({ figures }: Plan, cause: string): string | undefined {
  const has = (id: string): boolean => (figures.get(id)?.value ?? 0) > 0;
  if (cause !== 'outboxRelay' || !has('outbox.copiedPerDay')) return undefined;
  return has('duplicates.outboxRelay') ? 'competing relays and relay crashes' : 'competing relays';
}

/** A consumer crash also causes a rebalance, so when crashes are counted, the rest are called "other rebalances". */
const nameRebalances = ({ figures }: Plan, cause: string): string | undefined =>
  cause === 'rebalance' && (figures.get('duplicates.consumerCrashWorst')?.value ?? 0) > 0
    ? 'other rebalances'
    : undefined;

/** The default label of each cause in a summary. */
const causeLabels: Readonly<Record<(typeof causesBySide)[number]['causes'][number], string>> = {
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

/** Every cause of duplicates, with its label (`words`) and the ids of its mean and worst-case metrics. */
export const listCauses = (plan: Plan): readonly { readonly words: string; readonly ids: readonly string[] }[] =>
  causesBySide.flatMap(({ causes }) =>
    causes.map((cause) => ({
      words: nameRelays(plan, cause) ?? nameRebalances(plan, cause) ?? causeLabels[cause],
      ids: idsOf(cause),
    })),
  );
