// Connects applications to the RabbitMQ queues that their configuration names. An application publishes to an exchange,
// so one that names a queue consumes it.
import { rabbitmqQueueKind } from '../../../systems/rabbitmq-settings.ts';
import { findStageFolder } from '../environments.ts';
import type { SettingsSection } from '../section.ts';
import { isRabbitmqDefinitions } from '../shapes/rabbitmq.ts';
import { indexBy, at, itemsOf, type Place, type TextDocument, textOf } from '../tree.ts';
import { listAssignments } from '../variables/assignments.ts';
import { isDeployedIn, type Resource } from './rabbitmq-resources.ts';

/** A value under a key such as `app.queue` or `APP_QUEUES`. */
export interface QueueMention {
  readonly queue: string;
  readonly place: Place;
}

/** Autoscalers and alerts name queues too. */
const applicationKinds = /^(?:Deployment|StatefulSet|DaemonSet|(?:Cron)?Job|Pod|Rollout|ConfigMap)$/;

export function listQueueMentions(
  documents: readonly TextDocument[],
  sections: readonly SettingsSection[],
): readonly QueueMention[] {
  if (!sections.some(({ kind }) => kind === rabbitmqQueueKind)) return [];
  const isApplication = ({ node, syntax, disabled }: TextDocument): boolean =>
    syntax !== 'hcl' &&
    disabled === undefined &&
    !isRabbitmqDefinitions(node) &&
    applicationKinds.test(textOf(at(node, 'kind')) ?? 'Pod');
  return documents
    .filter(isApplication)
    .flatMap(({ node }) => listAssignments(node))
    .filter(({ context, name }) =>
      /^(?!.*(?:out(?:put|bound|going)|publish|produce|send|target)).*queue/i.test(`${context}.${name}`),
    )
    .flatMap(({ value, place }) =>
      itemsOf(value).flatMap((item) => (textOf(item)?.split(/, */) ?? []).map((queue) => ({ queue, place }))),
    );
}

/** Returns functions that give a queue its readers, and a consumer its queues. A file counts as one application. */
export function indexReaders(
  mentions: readonly QueueMention[],
  resources: readonly Resource[],
): {
  readonly listReaders: (queue: Resource) => readonly Place[];
  readonly linkConsumer: (section: SettingsSection) => SettingsSection;
} {
  const queues = indexBy(
    resources.filter(({ section }) => section.kind === rabbitmqQueueKind),
    ({ name }) => name,
  );
  const [byQueue, byFile] = [indexBy(mentions, ({ queue }) => queue), indexBy(mentions, ({ place }) => place.file)];
  return {
    listReaders: ({ section, name, stage }) => {
      const own = section.kind === rabbitmqQueueKind ? (byQueue.get(name ?? '') ?? []) : [];
      const deployed = own.filter(({ place }) => isDeployedIn({ stage: findStageFolder(place.file) }, stage));
      return [...new Map(deployed.map(({ place }) => [place.file, place])).values()];
    },
    linkConsumer: (section) => {
      if (section.kind.part !== 'consumer') return section;
      const files = new Set([section, ...section.lines].map(({ place }) => place.file));
      const named = [...files]
        .flatMap((file) => byFile.get(file) ?? [])
        .flatMap(({ queue }) => queues.get(queue) ?? []);
      const links = [...new Set(named)].map(({ id }) => ({ relation: 'reads', id }));
      return links.length === 0 ? section : { ...section, links: [...(section.links ?? []), ...links] };
    },
  };
}
