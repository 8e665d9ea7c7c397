// A chart often creates the topic that its application writes to. The retention of that topic delays none of its input.
import type { SettingsSection } from './section.ts';
import { itemsOf, type TextDocument, textOf } from './tree.ts';
import { listAssignments } from './variables/assignments.ts';
import { findProject } from './variables/kinds.ts';

const output = /output|outbound|outgoing|sink|target|produce|publish/i;

/** Disables each topic of a chart with a consumer, if the chart names that topic only as an output. */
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
