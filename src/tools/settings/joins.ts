// Joins a Lambda event source to a queue in another stack, where no reference in the files connects them. A section is
// the configuration of one resource. A part is a role in a plan, such as the source, and its alternatives are the
// resources that could fill it. The user chooses among them with a selector, `PATH#NAME`.
import type { Fault } from '../../errors/input-error.ts';
import { kinesisKind, lambdaMappingKind, sqsQueueKind } from '../../systems/sqs-settings.ts';
import { type Alternative, narrow, type Parts } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { findSectionBroker, inferSectionInputs } from './links.ts';
import type { SettingsSection } from './section.ts';
import { type Selection, writeSelection } from './suggestion.ts';
import { normalizeSettingName } from './tree.ts';

interface Named {
  /** The name by which `PATH#NAME` selects the section. */
  readonly name: string;
  readonly section: SettingsSection;
}

export interface Join {
  readonly consumer: Named;
  readonly queueName: string;
  /** All sections, with the consumer linked to the queue. */
  readonly sections: readonly SettingsSection[];
}

/** The queue of each alternative, or its event source if the queue is unknown. */
const listSources = (alternatives: readonly Alternative[] = []): readonly Named[] =>
  alternatives.flatMap(({ name, sourceName = name, evaluations: [first] }) =>
    first === undefined ? [] : { name: sourceName, section: first.section },
  );

const isEventSource = ({ section }: Named): boolean => section.kind === lambdaMappingKind;

function canRead(consumer: SettingsSection, { kind }: SettingsSection, links: Links): boolean {
  const family = findSectionBroker(consumer, links);
  if (family !== undefined) return family === 'sqs' && kind === sqsQueueKind;
  return (
    kind === kinesisKind && consumer.client !== 'log' && inferSectionInputs(consumer, links)['source.kind'] === 'log'
  );
}

/** The one section that the names select, from the first list in which they select any. */
function selectOne(lists: readonly (readonly Named[])[], names: readonly string[]): Named | undefined {
  const [first, ...others] =
    lists.map((list) => list.filter(({ name }) => names.includes(name))).find(({ length }) => length > 0) ?? [];
  return others.every(({ section }) => section === first?.section) ? first : undefined;
}

/** Links an event source whose queue is unknown to a queue, if the names select one of each. */
export function joinSelected(
  sections: readonly SettingsSection[],
  parts: Parts,
  links: Links,
  names: readonly string[],
): Join | undefined {
  const sources = listSources(parts.get('source'));
  const unlinked = sources.filter(isEventSource);
  const functions = unlinked.flatMap(({ section }) => {
    const name = links.linked(section, 'function')?.name;
    return name === undefined || sources.some((each) => each.name === name) ? [] : { name, section };
  });
  const consumer = selectOne([unlinked, functions], names);
  if (consumer === undefined) return undefined;
  // A dead-letter queue without a consumer is not in `sources`, so the sections themselves are searched as well.
  const declared = sections.flatMap((section) =>
    section.kind.part === 'source' && section.name !== undefined ? { name: section.name, section } : [],
  );
  const queue = selectOne(
    [sources.filter((each) => !isEventSource(each)), declared],
    names.filter((name) => name !== consumer.name),
  );
  if (queue === undefined || !canRead(consumer.section, queue.section, links)) return undefined;
  // Link by a new id, because the queue's own ids can also belong to resources in other stacks.
  const id = 'the selected queue';
  const linked: SettingsSection = {
    ...consumer.section,
    lines: consumer.section.lines.filter(({ setting }) => setting?.relation !== 'queue'),
    links: [...(consumer.section.links ?? []), { relation: 'queue', id }],
  };
  const replacements = new Map([
    [consumer.section, linked],
    [queue.section, { ...queue.section, ids: [...queue.section.ids, id] }],
  ]);
  return {
    consumer: { name: consumer.name, section: linked },
    queueName: queue.name,
    sections: sections.map((section) => replacements.get(section) ?? section),
  };
}

/** The parts with the joined pair as their only source, under the names that selected it. */
export function keepJoined(parts: Parts, { consumer, queueName }: Join): Parts {
  const joined = (parts.get('source') ?? [])
    .filter(({ evaluations }) => evaluations.some(({ section }) => section === consumer.section))
    .map((each) => ({ ...each, name: consumer.name, sourceName: queueName }));
  return new Map(parts).set('source', joined);
}

/** The queue with the longest name that the event source mentions, or else the first. */
function guessQueue({ name, section }: Named, queues: readonly Named[], links: Links): Named | undefined {
  const variables = section.lines.flatMap(({ setting, node }) =>
    setting?.relation === 'queue' && node.kind === 'unresolved' ? node.variables : [],
  );
  const mentioned = normalizeSettingName([name, links.target(section, 'queue'), ...variables].join(''));
  const rate = ({ section: { name: own = '' } }: Named): number =>
    mentioned.includes(normalizeSettingName(own)) ? own.length : 0;
  return queues.toSorted((left, right) => rate(right) - rate(left))[0];
}

/** Suggests a selector for each selected event source that may read a queue without a consumer. */
export function suggestJoins(parts: Parts, links: Links, { paths, names }: Selection): readonly Fault[] {
  const all = parts.get('source') ?? [];
  const idle = listSources(all.filter(({ isConsumed }) => isConsumed !== true));
  const kept = names.filter((name) => !all.some((each) => [each.name, each.sourceName].includes(name)));
  return listSources(narrow(all, new Set(names)))
    .filter(isEventSource)
    .flatMap((consumer) => {
      const { name, section } = consumer;
      const queue = guessQueue(
        consumer,
        idle.filter((each) => canRead(section, each.section, links)),
        links,
      );
      if (queue === undefined) return [];
      const flags = writeSelection({ paths, names: [...kept, name, queue.name] });
      const message = `the source of "${name}" is unknown. If it is "${queue.name}", join them with ${flags}`;
      return { place: `${section.place.file}:${section.place.line}`, position: section.place, message };
    });
}
