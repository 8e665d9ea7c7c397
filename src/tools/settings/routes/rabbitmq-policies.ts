// Applies RabbitMQ's policies to queues and exchanges. Of those that match, only the one of highest priority applies.
import {
  compilePolicyPattern,
  type PolicySubject,
  rabbitmqQueueKind,
  rankPolicies,
} from '../../../systems/rabbitmq-settings.ts';
import { defaultExchange } from '../../../systems/routing-keys.ts';
import { findSettingByName, type Line, type SettingsSection, type UnreadSetting } from '../section.ts';
import { indexBy, listOf, textOf } from '../tree.ts';
import { findLine, isKnown, type Resource } from './rabbitmq-resources.ts';

/** The policy that applies, if one matches. With `unread`, it is at most one that may apply. */
export interface PolicyChoice extends Pick<SettingsSection, 'ignored'> {
  readonly policy?: Resource;
  readonly unread?: UnreadSetting;
}

/** The keys of a policy, as settings of a queue. */
export const listDefinition = ({ section }: Resource): readonly Line[] =>
  section.lines.flatMap((line) => {
    const name = /^definition(?:\.(.+))?$/.exec(line.name)?.map((part) => part ?? line.name)[1];
    return name === undefined ? [] : { ...line, name, setting: findSettingByName(rabbitmqQueueKind, name) };
  });

const describeDefinition = (policy: Resource): string =>
  listDefinition(policy)
    .map(({ name, node }) => `${name}=${policy.resolve(node)}`)
    .toSorted()
    .join();

/** Returns a function that chooses among policies for a name, and the types that its queue or exchange can have. */
export function indexPolicies(
  all: readonly Resource[],
): (name: string | undefined, types: readonly PolicySubject[]) => PolicyChoice {
  // A manifest that repeats the name of another one without a pattern is a Kustomize patch.
  const isPatch = ({ read, section }: Resource): boolean => read('pattern') === undefined && !section.isPartial;
  const patches = indexBy(all.filter(isPatch), ({ section }) => section.name);
  const policies = all
    .filter((policy) => !isPatch(policy))
    .map((policy) => {
      const [pattern, target = 'all'] = [policy.read('pattern'), policy.read('apply-to')];
      return {
        policy,
        matches: compilePolicyPattern(isKnown(pattern) ? pattern : undefined),
        isComplete: isKnown(target) && !policy.section.isPartial,
        target: isKnown(target) ? target : 'all',
        definition: listDefinition(policy),
        priority: Number(policy.read('priority') ?? 0),
      };
    });
  return (name, types) => {
    const known = isKnown(name) ? name : undefined;
    const matching = policies.filter(({ matches }) => matches(known) !== false);
    const { highest, lower, skipped, dependsOnType } = rankPolicies(matching, types);
    const ignored = skipped.flatMap(([{ definition }, key]) =>
      definition.map(({ name: setting, place }) => ({ setting, place, because: setting === key ? 'queue type' : key })),
    );
    const policy = highest[0]?.policy;
    if (policy === undefined) return { ignored };
    const report = ({ section: { place, lines } }: Resource, reason: string): PolicyChoice => {
      const others = [...highest, ...lower].flatMap((each) => each.policy.section.lines);
      const nodes = [...new Set([...lines, ...others])].map(({ node }) => node);
      return { unread: { setting: 'a policy', place, node: listOf(nodes, place), reason } };
    };
    const unsure = highest.find(
      ({ matches, isComplete, priority }) =>
        !matches(known) || !isComplete || (Number.isNaN(priority) && matching.length > 1),
    );
    if (unsure) return report(unsure.policy, 'its pattern is too complex, or the files do not show whether it matches');
    if (dependsOnType) return { policy, ...report(policy, 'it depends on the queue type, which is not set') };
    const rival = highest.find((each) => describeDefinition(each.policy) !== describeDefinition(policy));
    const { file, line } = policy.section.place;
    if (rival) return report(rival.policy, `it has the priority of the one at ${file}:${line}, so either can apply`);
    const [patch] = patches.get(policy.section.name) ?? [];
    return patch ? report(patch, 'a patch is not merged. Pass the output of kustomize build') : { policy, ignored };
  };
}

/**
 * The settings of a queue with those of its policies. The smaller of two limits applies. Otherwise the queue's own
 * argument does, except for the overflow of a quorum queue.
 */
export function applyPolicies(own: readonly Line[], choices: readonly PolicyChoice[], type: string): readonly Line[] {
  const inherited = choices.flatMap(({ policy }) => (policy ? listDefinition(policy) : []));
  const overflow = type === 'quorum' ? findLine(inherited, 'overflow')?.setting : undefined;
  const kept = own.filter(({ setting }) => setting === undefined || setting !== overflow);
  const settings = new Set(kept.map(({ setting }) => setting));
  return [
    ...inherited.filter(({ setting }) => !setting || setting.combine === 'least' || !settings.has(setting)),
    ...kept,
  ].map(
    // An empty value would count as not set, but here it names the default exchange.
    (line) =>
      line.name.endsWith('dead-letter-exchange') && line.node.kind === 'scalar' && textOf(line.node) === ''
        ? { ...line, node: { ...line.node, value: defaultExchange } }
        : line,
  );
}
