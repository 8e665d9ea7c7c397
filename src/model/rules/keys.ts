import { usesStableSourceId } from '../designs/dedup-key.ts';
import { readOptionalChoice, type Profile } from '../inputs/profile.ts';
import { ifKeyUnused, ifNeverResent, ifTolerated } from './harmless.ts';
import { isHarmful, type Rule } from './rule.ts';

const keyIs = (profile: Profile, key: string): boolean =>
  isHarmful(profile) && readOptionalChoice(profile, 'practices.key') === key;

export const keyRules: readonly Rule[] = [
  {
    id: 'key.broker-assigned',
    level: 'failure',
    when: 'The dedup key is an id assigned by the broker, unless the source keeps that id in every resend.',
    why: 'A resend gets a new broker id, so the dedup store treats it as a new message.',
    risk: 'new-keys',
    harmless: ifNeverResent,
    applies: ({ profile }) => keyIs(profile, 'broker-assigned') && !usesStableSourceId(profile),
    message:
      'The key is an id that the broker assigns, so producer-side duplicates ({duplicates.hop1}) arrive with new ids and are applied.',
    figures: ['duplicates.hop1'],
    fix: { 'practices.key': 'business' },
    advice: 'Create a business key before the first attempt, and carry it in the event.',
  },
  {
    id: 'key.content-hash',
    level: 'failure',
    when: 'The dedup key is a hash of the content.',
    why: 'Two legitimate, identical orders count as one, while a timestamp or trace id makes every retry look new.',
    risk: 'identical-content',
    harmless: ifKeyUnused,
    applies: ({ profile }) => keyIs(profile, 'content-hash'),
    message:
      'The key is a hash of the content. Among {traffic.perDay}, identical messages are silently dropped even if they are intended.',
    figures: ['traffic.perDay'],
    fix: { 'practices.key': 'business' },
    advice: 'Use a business key. Until then, keep timestamps and trace ids out of the hash.',
  },
  {
    id: 'key.random-per-attempt',
    level: 'failure',
    when: 'Each attempt generates a new random id.',
    why: 'No two attempts share an id, so no resend is ever detected.',
    risk: 'new-keys',
    harmless: (context) => ifTolerated(context) ?? ifKeyUnused(context),
    applies: ({ profile }) => keyIs(profile, 'random-per-attempt'),
    message:
      'Each attempt generates a new random id, so producer-side duplicates ({duplicates.hop1}) are missed, however long keys are kept.',
    figures: ['duplicates.hop1'],
    fix: { 'practices.key': 'business' },
    advice: 'Generate the id once, before the first attempt, and store it with the business operation.',
  },
];
