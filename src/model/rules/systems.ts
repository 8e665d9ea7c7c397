import { isInputPath } from '../inputs/ids.ts';
import { inputAt, printChoice } from '../inputs/index.ts';
import { applies, flag, type Profile, type ResolvedInput } from '../inputs/profile.ts';
import { type Fact, isAssumption, type NamedSystem, roles } from '../inputs/system.ts';
import type { Rule, RuleContext } from './rule.ts';

/** Each system once, even if it has several roles. */
const named = ({ systems }: Profile): readonly NamedSystem[] => [
  ...new Map(roles.flatMap((role) => systems?.[role] ?? []).map((system) => [system.name, system])).values(),
];

function factBehind(profile: Profile, { origin }: ResolvedInput): Fact | undefined {
  if (origin.kind !== 'system') return undefined;
  const system = named(profile).find(({ id }) => id === origin.system);
  return system?.facts.find(({ id }) => id === origin.fact);
}

const assumed = (profile: Profile): readonly ResolvedInput[] =>
  [...profile.inputs.values()].filter((input) => {
    const fact = factBehind(profile, input);
    return fact !== undefined && isAssumption(fact) && applies(profile, input.path);
  });

function unstated(profile: Profile) {
  return named(profile).flatMap(({ name, unsettled = [], facts }) =>
    unsettled
      .filter(({ path }) => !profile.inputs.has(path))
      .map(({ path, values, fact }) => ({
        name,
        path,
        label: inputAt(path)?.label ?? path,
        values,
        why: facts.find(({ id }) => id === fact)?.text ?? '',
      })),
  );
}

/** Whether the value is not a system default. */
const isGiven = (input: ResolvedInput | undefined): boolean => input !== undefined && input.origin.kind !== 'system';

const producerWindow = ({ profile }: RuleContext) => profile.systems?.producer?.window;

export const systemRules: readonly Rule[] = [
  {
    id: 'inputs.state-window',
    level: 'warning',
    when: 'A system has conflicting published defaults for a window, and the profile does not set it. It is a note unless the design relies on that window.',
    why: 'SDKs, templates and documentation use different defaults, so the actual window depends on how the resource was created.',
    check: ({ profile, choice }) => {
      const [first, ...others] = unstated(profile);
      if (first === undefined) return undefined;
      const further = others.map(({ name, path }) => `${name}: ${path}`).join('; ');
      const { id, parts } = choice().selected;
      return {
        // The window of the broker matters only to a design that relies on it.
        ...(![id, ...parts].includes('broker-dedup') && { level: 'info' }),
        inputs: [first.path].filter(isInputPath),
        message: `${first.name} has conflicting published defaults for the ${first.label}: ${first.values.join(' or ')}. Set the window explicitly${further === '' ? '' : ` (also ${further})`}.`,
        advice: `Configure it when you create the resource, and set ${first.path} in the profile.`,
      };
    },
  },
  {
    id: 'inputs.assumed',
    level: 'info',
    when: 'The plan uses system defaults that are unverified or derived.',
    why: 'If an assumed window or delay is wrong, the design may miss duplicates.',
    check: ({ profile }) => {
      const inputs = assumed(profile);
      if (inputs.length === 0) return undefined;
      const list = inputs.map((input) => {
        const fact = factBehind(profile, input);
        const system = input.origin.kind === 'system' ? input.origin.system : '';
        return `${input.path} ${printChoice(input.path, input.written)} (${system}, ${fact?.grade === 'memory' ? 'unverified' : 'derived'})`;
      });
      return {
        message: `Assumed defaults: ${list.join('; ')}.`,
        advice: 'Check these values in your configuration and set them in the profile.',
      };
    },
  },
  {
    id: 'broker.window-is-a-session',
    level: 'info',
    when: 'The broker deduplicates only within one producer session.',
    why: 'A restarted producer gets a new identity, so its resends are stored again.',
    check: (context) => {
      const window = producerWindow(context);
      if (window?.kind !== 'session') return undefined;
      const counted = window.countOf === 'batch' ? ', for its last few batches' : '';
      const resent = context.value('duplicates.upstreamResend') !== 0;
      return {
        message: `With ${context.profile.systems?.producer?.name ?? 'this broker'}, duplicates are detected only within one ${window.scope}${counted}. Resends after a restart or by the application are stored as new messages${resent ? ' (upstream resends: {duplicates.upstreamResend})' : ''}.`,
        figures: resent ? ['duplicates.upstreamResend'] : [],
        advice: 'Include a business key in each event, so that consumers can detect these duplicates.',
      };
    },
  },
  {
    id: 'broker.window-is-a-sequence',
    level: 'info',
    when: 'The broker deduplicates by the highest sequence number per producer name.',
    why: 'It drops a lower number even if that message was never stored, and a new producer name has no history.',
    check: (context) => {
      const window = producerWindow(context);
      if (window?.kind !== 'sequence') return undefined;
      const counted = window.countLimit === undefined ? '' : ', for a limited number of names';
      return {
        message: `With ${context.profile.systems?.producer?.name ?? 'this broker'}, deduplication of {traffic.perSecond} relies on the highest sequence number per producer name${counted}. New messages sent out of order are dropped, and resends under another name are missed.`,
        figures: ['traffic.perSecond'],
        advice: 'Give each producer a stable name and strictly increasing sequence numbers.',
      };
    },
  },
  {
    id: 'broker.dedup-not-switched-on',
    level: 'info',
    when: 'The broker supports deduplication, but it is off by default, or it is on and its window is not set.',
    why: 'The setting is easy to overlook and sometimes cannot be changed later.',
    check: ({ profile }) => {
      if (flag(profile, 'source.duplicateDetection') === true) {
        return profile.inputs.has('producer.brokerWindow')
          ? undefined
          : {
              message:
                'Duplicate detection removes resends within its window (producer.brokerWindow), but no redeliveries.',
              advice: 'Set producer.brokerWindow to check that window.',
            };
      }
      const system = profile.systems?.producer;
      const window = system?.window;
      const isStated =
        flag(profile, 'producer.idempotent') === true || isGiven(profile.inputs.get('producer.brokerWindow'));
      return window !== undefined && window.kind !== 'none' && !window.onByDefault && !isStated
        ? {
            message: `With ${system?.name ?? 'this broker'}, duplicate detection must be enabled explicitly. Without it, all producer-side duplicates ({duplicates.hop1}) reach the consumer.`,
            figures: ['duplicates.hop1'],
            advice: 'Check the setting in the running system.',
          }
        : undefined;
    },
  },
];
