import { isForFailures, type Part } from '../../systems/setting.ts';
import type { SectionEvaluation, Links } from './evaluate.ts';
import type { SettingsSection } from './section.ts';
import { countOf, identifySections, nameDistinctly } from './identity.ts';

/** One of the things between which a plan has to choose: a queue, a consumer, a producer. */
export interface Alternative {
  readonly part: Part;
  readonly name: string;
  readonly evaluations: readonly SectionEvaluation[];
}

/** The parts of a plan that the files describe, each with everything that could take it. */
export type Parts = ReadonlyMap<Part, readonly Alternative[]>;

const planParts: readonly Part[] = ['broker', 'source', 'consumer', 'producer', 'outbox', 'worker', 'store'];

/** A queue for what failed is no source, and neither is the subscription of a topic for it. */
export function isDeadLetter(section: SettingsSection, links: Links): boolean {
  if (links.linked(section, 'dead letter of') !== undefined) return true;
  const topic = links.linked(section, 'topic');
  return topic !== undefined && links.linked(topic, 'dead letter of') !== undefined;
}

/** Sorts what was read into parts. What belongs to a queue (its function, its dead-letter queue) goes with it. */
export function partsOf(evaluations: readonly SectionEvaluation[], links: Links): Parts {
  const owner = (section: SettingsSection, depth = 0): SettingsSection => {
    const { part } = section.kind;
    if (depth > 5) return section;
    const relations =
      part === 'source'
        ? ['dead letter of', 'policy queue']
        : ['queue', 'policy queue', 'function of', 'topic of', 'namespace of', 'dead letter of', 'queue of'];
    if (part !== 'source' && part !== 'link' && part !== 'function') return section;
    const other = relations.map((relation) => links.linked(section, relation)).find((found) => found !== undefined);
    return other === undefined || other === section ? section : owner(other, depth + 1);
  };
  const parts = new Map<Part, Map<string, { readonly head: SettingsSection; readonly own: SectionEvaluation[] }>>();
  const bySection = new Map(evaluations.map((evaluation) => [evaluation.section, evaluation]));
  const ids = identifySections([...bySection.keys()], links);
  const hasStreams = evaluations.some(({ section: { kind } }) => kind.part === 'source' && kind.system === 'jetstream');
  for (const evaluation of evaluations) {
    const { section } = evaluation;
    const head = owner(section);
    const isAlone = head === section && (section.kind.part === 'link' || section.kind.part === 'function');
    if (isAlone && evaluation.values.length === 0 && evaluation.questions.length === 0) continue;
    // A consumer of an undeclared stream is an alternative to the declared streams.
    const part =
      head.kind.part === 'link' || head.kind.part === 'function' || (hasStreams && readsUndeclaredStream(head, links))
        ? 'source'
        : head.kind.part;
    if (head === section && part === 'source' && isDeadLetter(section, links)) continue;
    const id = ids.get(head) ?? '';
    const named =
      parts.get(part) ?? new Map<string, { readonly head: SettingsSection; readonly own: SectionEvaluation[] }>();
    const group = named.get(id) ?? { head, own: [] };
    // A function's timeout applies to each of its event sources.
    const handler = links.linked(section, 'function');
    for (const each of [evaluation, handler?.kind.part === 'function' ? bySection.get(handler) : undefined]) {
      if (each !== undefined && !group.own.includes(each)) group.own.push(each);
    }
    named.set(id, group);
    parts.set(part, named);
  }
  return new Map(
    planParts.flatMap((part): [Part, readonly Alternative[]][] => {
      const named = parts.get(part);
      return named === undefined ? [] : [[part, alternativesOf(part, [...named.values()], links)]];
    }),
  );
}

const readsUndeclaredStream = (section: SettingsSection, links: Links): boolean =>
  links.linked(section, 'stream') === undefined &&
  section.lines.some(({ setting, node }) => setting?.refers === 'stream' && node.kind === 'scalar');

/** Servers of different kinds stand side by side; of queues, clients and connectors a plan has one. */
function alternativesOf(
  part: Part,
  groups: readonly { readonly head: SettingsSection; readonly own: readonly SectionEvaluation[] }[],
  links: Links,
): readonly Alternative[] {
  const names = nameDistinctly(groups.map(({ head }) => head));
  const all = withoutNameless(
    groups.map(({ own }, index): Alternative => ({ part, name: names[index] ?? part, evaluations: own })),
  );
  if (part === 'broker' || part === 'worker' || part === 'store') {
    return [{ part, name: part, evaluations: all.flatMap(({ evaluations }) => evaluations) }];
  }
  // A queue that nobody refers to can still be one for what failed, by its name.
  const read = all.filter(({ name }) => part !== 'source' || !isForFailures(name));
  const relevant = (read.length > 0 ? read : all).filter(({ evaluations }) =>
    evaluations.some(
      ({ section, values, questions, dead }) =>
        values.length + questions.length + dead.length > 0 ||
        // A listener or connection with default settings can still be planned.
        (section.lines.length === 0 && section.ids.length === 0) ||
        links.linked(section, 'stream of') !== undefined,
    ),
  );
  return relevant.length > 0 ? relevant : all.slice(0, 1);
}

/** What has no name of its own belongs to the only thing of its kind that has one: variables to their application. */
function withoutNameless(all: readonly Alternative[]): readonly Alternative[] {
  const isNamed = ({ evaluations }: Alternative): boolean =>
    evaluations.some(({ section }) => section.name !== undefined);
  const kindOf = ({ evaluations }: Alternative): string => evaluations[0]?.section.kind.id ?? '';
  const named = countOf(all.filter(isNamed).map(kindOf));
  const isAtHome = (alternative: Alternative): boolean => isNamed(alternative) || named.get(kindOf(alternative)) !== 1;
  const homeless = all.filter((alternative) => !isAtHome(alternative));
  return all.filter(isAtHome).map((alternative) => ({
    ...alternative,
    evaluations: [
      alternative,
      ...(isNamed(alternative) ? homeless.filter((other) => kindOf(other) === kindOf(alternative)) : []),
    ].flatMap(({ evaluations }) => evaluations),
  }));
}

/** One alternative for each part that has only one, or that a name was chosen for. */
export interface Choice {
  readonly chosen: readonly Alternative[];
  readonly open: readonly { readonly part: Part; readonly among: readonly Alternative[] }[];
}

/** Every section of these alternatives. */
export const sectionsIn = (alternatives: readonly Alternative[]): readonly SettingsSection[] =>
  alternatives.flatMap(({ evaluations }) => evaluations.map(({ section }) => section));

/** Whether a consumer reads the stream that it is put beside, as far as its file says which one it reads. */
function reads(consumer: Alternative, others: readonly Alternative[], links: Links): boolean {
  const sources = sectionsIn(others.filter(({ part }) => part === 'source'));
  return sectionsIn([consumer]).every((section) => {
    const stream = links.linked(section, 'stream');
    return stream === undefined || sources.length === 0 || sources.includes(stream);
  });
}

export function choose(parts: Parts, names: ReadonlySet<string>, links: Links): Choice {
  const chosen: Alternative[] = [];
  const open: { part: Part; among: readonly Alternative[] }[] = [];
  const consumers = (parts.get('consumer') ?? []).filter(({ name }) => names.has(name));
  for (const [part, all] of parts) {
    const alternatives = all.filter((alternative) =>
      part === 'source'
        ? names.has(alternative.name) || consumers.every((consumer) => reads(consumer, [alternative], links))
        : reads(alternative, chosen, links),
    );
    const [first, ...others] = alternatives;
    if (first === undefined) continue;
    const wanted = alternatives.filter(({ name }) => names.has(name));
    if (wanted.length === 1 && wanted[0] !== undefined) chosen.push(wanted[0]);
    else if (others.length === 0) chosen.push(first);
    else open.push({ part, among: alternatives });
  }
  return { chosen, open };
}

/** Every combination of alternatives that can belong together, the first ones first, up to a limit. */
export function combinations(parts: Parts, links: Links, most: number): readonly (readonly Alternative[])[] {
  let all: (readonly Alternative[])[] = [[]];
  for (const alternatives of parts.values()) {
    if (alternatives.length === 0) continue;
    all = all
      .flatMap((before) => {
        const own = alternatives.filter((alternative) => reads(alternative, before, links));
        return own.length === 0 ? [before] : own.map((alternative) => [...before, alternative]);
      })
      .slice(0, most);
  }
  return all;
}
