// Decides which lines on a route the plan or a rule of the gate takes into account. A section is the configuration of
// one queue, topic, function, client or server, and a line is one of its keys.
import { rabbitmqTopologyKinds } from '../systems/rabbitmq-settings.ts';
import { snsSubscriptionKind } from '../systems/sns-settings.ts';
import type { Alternative } from '../tools/settings/alternatives.ts';
import type { Links } from '../tools/settings/evaluate.ts';
import { filterKeys, nameKeys } from '../tools/settings/routes/steps.ts';
import type { Line, SettingsSection } from '../tools/settings/section.ts';

const topologyKinds = new Set(Object.values(rabbitmqTopologyKinds));

/** The keys by which RabbitMQ's messages are followed to their queues. */
const topologyKeys =
  /^(?:name|vhost|type|source|destination(?:_?type)?|routing_?key|rabbit(?:mq)?_version)$|(?:alternate.exchange|dead.letter.routing.key)$/i;

/** The keys in a JSON string share its place, so that an unknown one would count as read with the others. */
const isNested = ({ lines }: SettingsSection, { setting, place }: Line): boolean =>
  setting === undefined && lines.some((other) => other.place === place && other.setting !== undefined);

export function indexJudgedLines(
  all: readonly Alternative[],
  route: ReadonlySet<SettingsSection>,
  links: Links,
): (section: SettingsSection, line: Line) => boolean {
  const read = new Set(
    all
      .flatMap(({ evaluations }) => evaluations)
      .flatMap(({ values, dead, unlimited }) => [
        ...values.filter(({ isDefault }) => !isDefault),
        ...dead,
        ...unlimited,
      ])
      .map(({ place }) => place),
  );
  return (section, line) => {
    const { setting, name, place } = line;
    const { kind } = section;
    // The text of a resource that a setting leads to is compared instead.
    const target = setting?.relation === undefined ? undefined : links.linked(section, setting.relation);
    if (target !== undefined && target.kind.part !== 'function' && route.has(target)) return true;
    if (read.has(place) && !isNested(section, line)) return true;
    if (kind === snsSubscriptionKind) return filterKeys.test(name);
    // A queue has the lines of the policies that are in effect.
    if (kind === rabbitmqTopologyKinds.policy || kind === rabbitmqTopologyKinds.operatorPolicy) return true;
    if (topologyKinds.has(kind)) return topologyKeys.test(name);
    return kind.part === 'source' && (nameKeys.test(name) || /dead.letter.routing.key$/.test(name));
  };
}
