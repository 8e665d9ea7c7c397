// Describes what a plan is made from, so that a report shows how much its verdict rests on.
import type { Scope } from '../../model/inputs.ts';
import type { Alternative } from './alternatives.ts';
import { findStageFolder } from './environments.ts';
import type { Links, ReadValue } from './evaluate.ts';
import type { Merged } from './merge.ts';
import type { SettingsSection } from './section.ts';

const nameSection = ({ kind, container, name = container }: SettingsSection): string =>
  [kind.name, name ?? []].flat().join(' ');

/** One setting can give several inputs. */
const countSettings = (values: readonly Pick<ReadValue, 'setting' | 'place'>[]): number =>
  new Set(values.map(({ setting, place }) => `${setting} ${place.file}:${place.line}`)).size;

export function describeScope(
  all: readonly Alternative[],
  { values, repeats }: Merged,
  links: Links,
  applied: string | undefined,
): Scope {
  const [source, client] = ['source', 'consumer'].map((part) => all.find((each) => each.part === part));
  const [queue, eventSource] = source?.heads ?? [];
  const consumer = client?.heads[0] ?? (eventSource && (links.linked(eventSource, 'function') ?? eventSource));
  const deadLetters = source?.evaluations.findLast(({ isDeadLetter }) => isDeadLetter)?.section;
  const environment = applied ?? (queue && findStageFolder((queue.block?.call ?? queue).place.file));
  const read = [...values.values(), ...repeats];
  const unlimited = all
    .flatMap(({ evaluations }) => evaluations)
    .flatMap((each) => each.unlimited.filter(({ place }) => place !== each.section.place));
  return {
    ...(queue?.kind.part === 'source' && { source: nameSection(queue) }),
    ...(consumer && { consumer: nameSection(consumer) }),
    ...(deadLetters && { deadLetters: deadLetters.name ?? deadLetters.kind.name }),
    ...(environment !== undefined && { environment }),
    read: countSettings([...read.filter(({ isDefault }) => !isDefault), ...unlimited]),
    defaults: countSettings(read.filter(({ isDefault }) => isDefault)),
  };
}
