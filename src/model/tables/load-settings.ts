import { publishesOnly } from '../delivery/relay.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { findInstance, GiB, isDatabaseServer, usableFraction } from '../inputs/prices.ts';
import { type DerivedInput, isOpen, type Profile, quantity, type TableSection, text } from '../inputs/profile.ts';
import { writesByScript } from '../stores/index.ts';

/** A memory-optimized instance has 8 GiB per vCPU, of which 75% is taken to be cache. */
export const cachePerVcpu = 6 * GiB;

export const countShards = (profile: Profile, section: TableSection = 'inbox'): number =>
  section === 'inbox' || publishesOnly(profile) ? (quantity(profile, 'provision.shards') ?? 1) : 1;

/** The cache of one database server, where the profile fixes it. */
export const findStatedCache = (profile: Profile): number | undefined =>
  quantity(profile, 'inbox.memory') ??
  ((quantity(profile, 'provision.existing.vcpus') ?? 0) * cachePerVcpu || undefined);

function findInstanceCache(profile: Profile): number | undefined {
  const service = profile.pricing?.service;
  if (service === undefined || !isDatabaseServer(service)) return undefined;
  const instance = findInstance(service, text(profile, 'cost.existing.instance') ?? service.baseInstance);
  return instance && instance.memory * usableFraction(service);
}

const usualCache = 2 * cachePerVcpu;
const findCache = (profile: Profile): number => findStatedCache(profile) ?? findInstanceCache(profile) ?? usualCache;
const cacheFrom = ['inbox.memory', 'provision.existing.vcpus', 'cost.service', 'cost.existing.instance'] as const;

export const loadInputs = {
  'load.cacheBytes': {
    label: 'cache of the existing database',
    unit: 'B',
    note: 'inbox.memory, or else 6 GiB per stated vCPU, or else the usable memory of the existing instance, or else 12 GiB.',
    from: cacheFrom,
    value: findCache,
  },
  'outbox.cacheBytes': {
    label: "cache of the producer's database",
    unit: 'B',
    note: 'That of the existing database for a producer alone, and otherwise 12 GiB.',
    from: [...cacheFrom, 'effect.kind'],
    value: (profile) => (publishesOnly(profile) ? findCache(profile) : usualCache),
  },
  'load.addedMessages': {
    label: 'messages that the planner adds to a transaction',
    unit: '1',
    note: 'The chosen batch size minus 1, or 0 if inbox.messagesPerTransaction is set.',
    from: ['inbox.messagesPerTransaction'],
    value: (profile) =>
      isOpen(profile, 'inbox.messagesPerTransaction')
        ? (quantity(profile, 'inbox.messagesPerTransaction') ?? 1) - 1
        : 0,
  },
  'load.isScripted': {
    label: 'the effect is a script',
    unit: '1',
    note: '1 for an effect in Redis, otherwise 0. A script does not roll back, so it takes one message.',
    from: ['effect.system'],
    value: (profile) => Number(writesByScript(profile)),
  },
  'load.shards': {
    label: 'shards',
    unit: '1',
    note: 'provision.shards, or 1.',
    from: ['provision.shards'],
    value: countShards,
  },
} as const satisfies Record<string, DerivedInput>;

export const loadSettings = {
  'load.flushTime': {
    label: 'commit flush time',
    unit: 's',
    expression: 'either(provision.flushTime, either(provision.replicas, 1) > 0 ? standbyFlush : localFlush)',
    note: 'As stated, or typical for a managed database with or without a standby.',
    source: sections.load,
  },
  'position.flushCeiling': {
    label: 'maximum throughput at that flush time',
    unit: 'msg/s',
    expression:
      'run.onPartitions * inbox.messagesPerTransaction / (load.flushTime + inbox.messagesPerTransaction * batchedMessageTime)',
    note: 'Each handler of a partition waits for one commit at a time. This stands in for position.ceiling until effect.transactionTime is set.',
    source: sections.load,
  },
} as const satisfies Record<string, FigureDeclaration>;
