import type { SectionView, Setting } from '../../../systems/setting.ts';
import { evaluate, type Links, type SectionEvaluation, viewOf } from '../evaluate.ts';
import type { SettingsSection, UnreadSetting } from '../section.ts';
import { createUnreadFinder } from '../unread.ts';
import { type Candidate, flagPlace } from './candidates.ts';

/** Typed settings refer to nothing, but whoever types a function's timeout means the function of this consumer. */
const links: Links = {
  linked: (section, relation) => (relation === 'function of' ? section : undefined),
  target: () => undefined,
  referrers: () => [],
};

/** The section of a candidate, with the other typed settings of its kind. */
function buildSection(candidate: Candidate, others: readonly Candidate[]): SettingsSection {
  const { kind } = candidate;
  // Another name of the same setting is read on its own, so that both can be compared.
  const siblings = others.filter(
    (other) => other.kind === kind && other.lines[0]?.setting !== candidate.lines[0]?.setting,
  );
  const together = [candidate, ...siblings];
  const client = together.find((each) => each.client !== undefined)?.client;
  const settings = new Map(kind.settings.map((setting) => [setting, ignoreDefaults(setting)]));
  return {
    kind: { ...kind, settings: [...settings.values()] },
    place: flagPlace,
    ids: [],
    lines: together.flatMap(({ lines }) =>
      lines.map((line) => ({ ...line, setting: line.setting && settings.get(line.setting) })),
    ),
    ...(client !== undefined && { client }),
  };
}

/** Flags are not a whole configuration, so only a setting that was typed too can disable another. */
function ignoreDefaults(setting: Setting): Setting {
  const dead = (view: SectionView): string | undefined => {
    const decider = setting.disabledBy?.(view);
    return decider !== undefined && view.has(decider) ? decider : undefined;
  };
  return { ...setting, disabledBy: dead };
}

/** What one typed setting says, given the others. The defaults of settings that were not typed are left out. */
export function evaluateCandidate(candidate: Candidate, others: readonly Candidate[] = []): SectionEvaluation {
  const { section, values, questions, dead, unlimited } = evaluate(buildSection(candidate, others), links);
  const isOwn = ({ setting }: { readonly setting: string }): boolean => setting === candidate.typed.path;
  return {
    section,
    values: values.filter(isOwn),
    questions: questions.filter(isOwn),
    dead: dead.filter(isOwn),
    unlimited: unlimited.filter(isOwn),
  };
}

/** What a file with the same setting would report as not read. */
export const listUnread = (evaluation: SectionEvaluation): readonly UnreadSetting[] =>
  createUnreadFinder([evaluation.section], links)(evaluation);

/** The systems that follow from a candidate. */
export interface ImpliedInputs {
  readonly inputs: Readonly<Record<string, string | undefined>>;
  /** Whether the setting selects a mode of its system, as `FifoQueue` does. */
  readonly selectsMode: boolean;
}

export function findImpliedInputs(candidate: Candidate, others: readonly Candidate[] = []): ImpliedInputs {
  const view = viewOf(buildSection(candidate, others), links);
  const inputs = candidate.kind.impliedInputs?.(view) ?? {};
  const names = candidate.lines.flatMap(({ setting }) => setting?.names ?? []);
  const selectsMode = [true, false].some((state) => {
    const other = candidate.kind.impliedInputs?.({
      ...view,
      value: (name) => (names.includes(name) ? state : view.value(name)),
      has: (name) => !names.includes(name) && view.has(name),
    });
    return other?.['source.system'] !== inputs['source.system'];
  });
  return { inputs, selectsMode };
}
