// A plan covers one queue, but one block of Terraform can create many. Nobody has to choose among those.
import { isForFailures } from '../../systems/setting.ts';
import type { Alternative, Parts } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { merge } from './merge.ts';
import { isDeadLetter } from './pipelines.ts';

/** Where the queues and clients of a variant come from. */
export interface Provenance {
  /** Compared by identity. What is only in a followed module has none, because no path names it. */
  readonly declarations: readonly object[];
  readonly hasCall: boolean;
}

function listDeclarations({ heads, name }: Alternative, links: Links): readonly object[] {
  const [source] = heads;
  const own = heads.map((section): readonly object[] => section.block?.declarations ?? [section]);
  // A dead-letter queue is an alternative only because of its consumer.
  const isForDeadLetters = source !== undefined && (isDeadLetter(source, links) || isForFailures(name));
  return isForDeadLetters && own.at(-1)?.length === 0 ? [] : own.flat();
}

export const traceProvenance = (all: readonly Alternative[], links: Links): Provenance => ({
  declarations: all.flatMap((each) => listDeclarations(each, links)),
  hasCall: all.some(({ heads }) => heads.some(({ block }) => block?.call !== undefined)),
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
