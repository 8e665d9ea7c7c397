import type { Lookup } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import { isOpen, type Profile, quantity } from '../inputs/profile.ts';
import type { UnknownDelay } from '../results/plan.ts';
import { isRelayOutageUnknown } from './relay.ts';
import { resendsNothing } from './resends.ts';
import { removesRetries } from './retries.ts';

interface Delay extends UnknownDelay {
  readonly input: InputPath;
  /** Whether it can occur without a value of its input. By default, it can. */
  readonly occurs?: (profile: Profile) => boolean;
}

const delays: readonly Delay[] = [
  { id: 'redelivery', label: 'redeliveries', input: 'horizons.redelivery' },
  { id: 'deadLetter', label: 'dead-letter redrives', input: 'horizons.deadLetter' },
  { id: 'replay', label: 'replays', input: 'horizons.replay' },
  { id: 'outage', label: 'outages', input: 'horizons.outage' },
  {
    id: 'upstream',
    label: 'upstream resends',
    input: 'producer.upstreamHorizon',
    occurs: (profile) => resendsNothing(profile) === undefined && quantity(profile, 'producer.upstreamRetryRate') !== 0,
  },
  {
    id: 'producerRetry',
    label: 'producer retries',
    input: 'horizons.producerRetry',
    occurs: (profile) => !removesRetries(profile) && quantity(profile, 'producer.retryRate') !== 0,
  },
];

const relayOutage: UnknownDelay = { id: 'outbox', label: 'relay outages', input: 'outbox.outage' };

/** The causes of late duplicates that can occur, and whose maximum delay is neither stated nor derived. */
export function listUnknownDelays(profile: Profile, value: Lookup<number | undefined>): readonly UnknownDelay[] {
  const unknown = delays.filter(
    ({ id, input, occurs }) =>
      !profile.inputs.has(input) && value(`horizon.${id}`) === undefined && occurs?.(profile) !== false,
  );
  return [
    ...unknown.map(({ id, label, input }) => ({ id, label, input })),
    ...(isRelayOutageUnknown(profile) ? [relayOutage] : []),
  ];
}

/** A retention, or the most that a sender resends on request, does not say that anyone replays that much. */
export const assumesReplay = (profile: Profile): boolean =>
  isOpen(profile, 'horizons.replay') || profile.inputs.get('horizons.replay')?.origin.kind === 'system';
