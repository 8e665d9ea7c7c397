// A plan covers one queue, but one block of Terraform can create many. Nobody has to choose among those.
import { isDeadLetterName } from '../../systems/setting.ts';
import type { Alternative, Parts } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { merge } from './merge.ts';
import { isDeadLetter } from './pipelines.ts';
import type { SettingsSection } from './section.ts';

/** Where the queues and clients of a variant come from. */
export interface Provenance {
  /** Compared by identity. What is only in a followed module has none, because no path names it. */
  readonly declarations: readonly object[];
  readonly hasCall: boolean;
  /** Whether the paths declare an event source for its queue. */
  readonly hasConsumer: boolean;
}

const listOwn = (section: SettingsSection): readonly object[] =>
  [section.block ? (section.block.declaration ?? []) : section].flat();

const hasCall = ({ heads }: Alternative): boolean => heads.some(({ block }) => block?.call !== undefined);

const hasConsumer = ({ heads }: Alternative): boolean => heads.slice(1).flatMap(listOwn).length > 0;

function listDeclarations(alternative: Alternative, links: Links): readonly object[] {
  const { heads, name } = alternative;
  const [source] = heads;
  if (source === undefined || !hasCall(alternative)) return heads.flatMap(listOwn);
  // A dead-letter queue is an alternative only because of its consumer.
  const isIncidental = (isDeadLetter(source, links) || isDeadLetterName(name)) && !hasConsumer(alternative);
  return isIncidental ? [] : listOwn(source);
}

export const traceProvenance = (all: readonly Alternative[], links: Links): Provenance => ({
  declarations: all.flatMap((each) => listDeclarations(each, links)),
  hasCall: all.some(hasCall),
  hasConsumer: all.some(hasConsumer),
});

function openConflicts(alternative: Alternative): Alternative {
  const { evaluations } = alternative;
  const called = evaluations.filter(({ section }) => section.block?.call !== undefined);
  if (called.length === 0) return alternative;
  const inputs = merge([alternative])
    .conflicts.map(({ input }) => input)
    .filter((input) => called.some(({ values }) => values.some((each) => each.input === input)));
  const why = 'its value differs between module calls';
  return {
    ...alternative,
    evaluations: evaluations.map((evaluation) => {
      const open = evaluation.values.filter(({ input }) => inputs.includes(input));
      if (open.length === 0) return evaluation;
      const questions = open.map(({ setting, place, input }) => ({
        setting,
        place,
        input,
        why,
        isUnread: true as const,
      }));
      return {
        ...evaluation,
        values: evaluation.values.filter((value) => !open.includes(value)),
        questions: [...evaluation.questions, ...questions],
      };
    }),
  };
}

/** Servers cannot be selected. If the calls of a module create several, the values that differ are unknown. */
export const leaveConflictsOpen = (parts: Parts): Parts =>
  new Map([...parts].map(([part, all]) => [part, all.map(openConflicts)]));
