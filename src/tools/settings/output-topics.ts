// A Helm chart often creates the Kafka topic that its application writes to. That topic must not be planned as the
// source, because its retention says nothing about how late the application can receive a duplicate.
import type { SettingsSection } from './section.ts';
import { itemsOf, type TextDocument, textOf } from './tree.ts';
import { listAssignments } from './variables/assignments.ts';
import { findProject } from './variables/kinds.ts';

const output = /output|outbound|outgoing|sink|target|produce|publish/i;

/**
 * Marks a topic as `disabled`, which excludes it from the plan, if its chart has a consumer and refers to the topic
 * only as an output. The direction is inferred from the keys whose values name the topic, such as `OUTPUT_TOPIC`.
 */
export function disableOutputTopics(
  sections: readonly SettingsSection[],
  documents: readonly TextDocument[],
): readonly SettingsSection[] {
  return sections.map((section) => {
    const { kind, name, place } = section;
    if (kind.id !== 'kafka-topic' || name === undefined || !/(?:^|\/)templates\//.test(place.file)) return section;
    const chart = findProject(place.file);
    if (!sections.some((other) => other.kind.part === 'consumer' && other.place.file.startsWith(chart))) return section;
    const keys = documents
      .filter(({ file }) => file.startsWith(chart) && file !== place.file)
      .flatMap(({ node }) => listAssignments(node))
      .filter(({ value }) => itemsOf(value).some((item) => textOf(item)?.split(/, */).includes(name)))
      .map(({ context, name: key }) => `${context}.${key}`);
    const isRead = keys.some((key) => /input|inbound|incoming|source|consume|subscri/i.test(key) && !output.test(key));
    return keys.some((key) => output.test(key)) && !isRead
      ? { disabled: 'the chart only writes to it', ...section }
      : section;
  });
}
