// Converts the settings of one section to profile inputs. A section is the configuration of one queue, topic, function,
// client or server. `section.kind.settings` defines how each of its settings is interpreted.
import { canBeUnlimited, type Excerpt, inputAt, type InputValue } from '../../model/inputs.ts';
import type {
  InputMapping,
  SettingQuestion,
  Setting,
  SettingInput,
  SettingValue,
  SectionView,
} from '../../systems/setting.ts';
import { findDefault, isAssumedAnyway } from './absent.ts';
import { listExcerpts } from './excerpts.ts';
import { mayGroupThousands, startsWithDays, parseSettingValue } from './parse-value.ts';
import type { Line, SettingsSection } from './section.ts';
import { isEmpty, normalizeSettingName, textOf, type Place } from './tree.ts';

/** The value of a profile input, derived from a setting. */
export interface ReadValue extends Pick<InputMapping, 'prevails'> {
  readonly input: SettingInput;
  readonly value: SettingValue;
  readonly setting: string;
  readonly place: Place;
  /** Where the value is defined, if the setting only refers to it, for example through a variable. */
  readonly from?: Place;
  /** Hashes of the source text, with which a comparison with a baseline detects edits. */
  readonly excerpts?: readonly Excerpt[];
  /** For a setting of a database or cache: the value of `inbox.store` for which it applies. */
  readonly store?: string;
  /** The setting is absent, so its default applies. `place` is then the start of the section. */
  readonly isDefault?: true;
}

/** A profile input that a setting does not determine, with the reason. Reports list it under "Open questions". */
export interface OpenQuestion {
  readonly setting: string;
  readonly place: Place;
  readonly input: SettingInput;
  readonly why: string;
  /** The setting has a value, but it is unresolved or invalid. */
  readonly isUnread?: true;
}

/** A setting that is present but has no effect. */
export interface DeadSetting {
  readonly setting: string;
  readonly place: Place;
  /** The name of the setting that disables this one if `isSetting` is true, and otherwise an explanation. */
  readonly because: string;
  readonly isSetting: boolean;
}

export interface SectionEvaluation {
  readonly section: SettingsSection;
  readonly values: readonly ReadValue[];
  readonly questions: readonly OpenQuestion[];
  readonly dead: readonly DeadSetting[];
  /** The inputs that are set to "no limit". They have no numeric value, and no default may replace it. */
  readonly unlimited: readonly OpenQuestion[];
  /** The section is the dead-letter queue of the planned source, so its values do not describe the source itself. */
  readonly isDeadLetter?: true;
}

/** The references between sections. A relation is the role of the target, such as `queue` or `dead letter`. */
export interface Links {
  /** The section that `section` refers to. The suffix ` of`, as in `dead letter of`, follows a relation backwards. */
  readonly linked: (section: SettingsSection, relation: string) => SettingsSection | undefined;
  /** The id or address that `section` refers to, even if the files do not declare that target. */
  readonly target: (section: SettingsSection, relation: string) => string | undefined;
  /** Like `linked`, for a relation that can have several targets. */
  readonly targets: (section: SettingsSection, relation: string) => readonly SettingsSection[];
  /** All sections that refer to `section` with this relation. */
  readonly referrers: (section: SettingsSection, relation: string) => readonly SettingsSection[];
}

/** Creates the read-only view of a section that is passed to the callbacks of its setting definitions. */
export function viewOf(section: SettingsSection, links: Links): SectionView {
  const view: SectionView = {
    value: (name) => {
      const setting = findSetting(section, name);
      if (setting === undefined) return undefined;
      const lines = listLines(section, setting);
      return lines.length === 0 ? findDefault(setting, section, view) : selectLine(setting, lines)?.value;
    },
    has: (name) => {
      const setting = findSetting(section, name);
      return setting !== undefined && listLines(section, setting).length > 0;
    },
    hasKey: (pattern) => section.lines.some(({ name, node }) => pattern.test(name) && !isEmpty(node)),
    linked: (relation) => {
      const other = links.linked(section, relation);
      return other && viewOf(other, links);
    },
    refersTo: (relation) => links.target(section, relation),
    client: section.client,
    prefix: section.prefix,
    name: section.name,
  };
  return view;
}

/** Evaluates every setting that the kind of a section defines, including the settings that the file omits. */
export function evaluate(section: SettingsSection, links: Links): SectionEvaluation {
  const view = viewOf(section, links);
  const values: ReadValue[] = [...(section.derived ?? [])];
  const questions: OpenQuestion[] = [];
  const dead: DeadSetting[] = (section.ignored ?? []).map((each) => ({ ...each, isSetting: true }));
  const unlimited: OpenQuestion[] = [];
  for (const setting of section.kind.settings) {
    const lines = listLines(section, setting);
    const last = lines.at(-1);
    if (last === undefined) {
      const value = setting.disabledBy?.(view) === undefined ? findDefault(setting, section, view) : undefined;
      const spelling = chooseSpelling(setting.names, section);
      const line = { label: section.labels?.get(spelling) ?? spelling, place: section.place };
      const defaults = convertDefault(setting, value, line, view);
      values.push(...defaults.filter((each) => !isAssumedAnyway(section, view, each.input, each.value)));
      const absenceQuestion =
        value === undefined ? setting.questionWhenAbsent?.(view) : setting.question?.(value, view);
      if (absenceQuestion !== undefined) questions.push(createQuestion(line, absenceQuestion));
      unlimited.push(...listUnlimited(setting, value, line, view));
      continue;
    }
    // If the setting has no effect, `disabledBy` returns the name of the setting that disables it, or an explanation.
    const disabledBy = setting.disabledBy?.(view);
    if (disabledBy !== undefined) {
      const disablingSetting = findSetting(section, disabledBy);
      const because = (disablingSetting && listLines(section, disablingSetting).at(-1)?.label) ?? disabledBy;
      const isSetting = disablingSetting !== undefined;
      dead.push(...lines.map(({ label, place }) => ({ setting: label, place, because, isSetting })));
      const question = setting.reads === undefined ? setting.question?.('', view) : undefined;
      if (question !== undefined) questions.push(createQuestion(last, question));
      continue;
    }
    dead.push(...findOverridden(section, setting, lines));
    const selection = selectLine(setting, lines);
    if (selection === undefined) questions.push(...explainUnusableValue(setting, last, view));
    else {
      const inputValues = convertToInputs(setting, selection.line, selection.value, view);
      values.push(
        ...(findAliasConflict(setting, lines, view) ?? inputValues),
        ...flagTimeSpanInDays(setting, selection.line),
      );
      unlimited.push(...listUnlimited(setting, selection.value, selection.line, view));
      const input = meansNoLimit(setting, selection.value) ? findMainInput(setting, view) : undefined;
      const question = input === undefined ? setting.question?.(selection.value, view) : undefined;
      if (question !== undefined) questions.push(createQuestion(selection.line, question));
      else if (inputValues.length === 0 && isInvalidEnumValue(setting, selection.value))
        questions.push(...explainUnusableValue(setting, last, view));
    }
  }
  for (const question of section.kind.questions?.(view) ?? [])
    questions.push(createQuestion({ label: section.kind.name, place: section.place }, question));
  return { section, values, questions, dead, unlimited };
}

/**
 * Lists the inputs that must get neither a value nor a default. Each list is paired with the profile path that stores
 * it: `practices.unknown` for all of them, and `practices.unlimited` for those that have no limit.
 */
export const listOpenInputs = (
  questions: readonly OpenQuestion[],
  unlimited: readonly OpenQuestion[],
): readonly (readonly [path: string, open: readonly OpenQuestion[]])[] => [
  ['practices.unknown', [...questions, ...unlimited].filter(({ input }) => inputAt(input) !== undefined)],
  ['practices.unlimited', unlimited.filter(({ input }) => canBeUnlimited(input))],
];

/** Turns out-of-range values into open questions, because profile validation would reject them. */
export function flagOutOfRange(evaluation: SectionEvaluation): SectionEvaluation {
  const outOfRange = evaluation.values.filter(({ input, value }) => !isInValidRange(input, value));
  return {
    ...evaluation,
    values: evaluation.values.filter((value) => !outOfRange.includes(value)),
    questions: [
      ...evaluation.questions,
      ...outOfRange.map(({ input, setting, place }) => ({
        input,
        setting,
        place,
        why: 'outside the valid range for this input',
        isUnread: true as const,
      })),
    ],
  };
}

/** Whether a value is in the valid range of an input. For example, a batch size of 0 or a fraction above 1 is not. */
export function isInValidRange(path: string, value: InputValue): boolean {
  const declaration = inputAt(path);
  if (declaration?.kind !== 'quantity' || typeof value !== 'number') return true;
  if (!Number.isFinite(value) || value < 0) return false;
  if (declaration.positive === true && value === 0) return false;
  return !(declaration.unit === 'share' && value > 1);
}

/** Whether an enum value that sets no input is invalid. `ignoredValues` matches the valid values that set no input. */
const isInvalidEnumValue = ({ measure, ignoredValues }: Setting, value: SettingValue): boolean =>
  measure === 'word' && ignoredValues?.test(String(value)) !== true;

/** Lines that a later line with the same key replaces. */
function findOverridden({ kind }: SettingsSection, setting: Setting, lines: readonly Line[]): DeadSetting[] {
  const last = lines.at(-1);
  // A default that one function overrides still applies to the others.
  if (last === undefined || setting.combine === 'least' || kind.part === 'function') return [];
  const because = `overridden at ${last.place.file}:${last.place.line}`;
  return lines
    .filter((line) => line !== last && (line.label === last.label || line.name === last.name))
    .map(({ label, place }) => ({ setting: label, place, because, isSetting: false }));
}

/**
 * Returns the conflicting values if a section sets one setting under several names. Such names have no defined
 * precedence, except in Spring and in exported RabbitMQ definitions (the client `definitions`).
 */
function findAliasConflict(setting: Setting, lines: readonly Line[], view: SectionView): ReadValue[] | undefined {
  if (setting.combine === 'least' || ['spring', 'definitions'].includes(view.client ?? '')) return undefined;
  const aliases = new Map(lines.map((line) => [normalizeSettingName(line.name), line]));
  if (aliases.size < 2) return undefined;
  const values = [...aliases.values()].flatMap((line) => {
    const value = parseLine(setting, line);
    return value === undefined ? [] : convertToInputs(setting, line, value, view).slice(0, 1);
  });
  return new Set(values.map(({ value }) => String(value))).size > 1 ? values : undefined;
}

/** Flags a .NET TimeSpan that is parsed as days although it may not be meant so, such as `30` or `48:00:00`. */
function flagTimeSpanInDays({ isTimeSpan }: Setting, { node, label, place }: Line): ReadValue[] {
  const text = textOf(node)?.trim() ?? '';
  return startsWithDays(text) || (isTimeSpan === true && /^[1-9]\d*$/.test(text))
    ? [{ input: 'practices.timeSpanInDays', value: true, setting: label, place }]
    : [];
}

const findSetting = ({ kind }: SettingsSection, name: string): Setting | undefined =>
  kind.settings.find(({ names }) => names.some((each) => normalizeSettingName(each) === normalizeSettingName(name)));

/** The lines that set a setting. An empty value counts as absent, and so does a 0 that means "use the default". */
const listLines = (section: SettingsSection, setting: Setting): readonly Line[] =>
  section.lines.filter(
    ({ setting: lineSetting, node }) =>
      lineSetting === setting &&
      !(node.kind === 'scalar' && (node.value === null || node.value === '')) &&
      !(setting.zero === 'default' && parseSettingValue(node, setting.measure) === 0),
  );

interface LineValue {
  readonly line: Line;
  readonly value: SettingValue;
}

/**
 * Picks the line that applies: the last one, or the smallest if `combine` is `least`. A negative value means "no
 * limit", so it loses to any other. Returns undefined if a value that could apply is unresolved or invalid.
 */
function selectLine(setting: Setting, lines: readonly Line[]): LineValue | undefined {
  const candidates = lines.map((line): LineValue | undefined => {
    const value = parseLine(setting, line);
    return value === undefined ? undefined : { line, value };
  });
  if (setting.combine !== 'least') return candidates.at(-1);
  if (candidates.some((each) => each === undefined)) return undefined;
  const numbers = candidates.flatMap((each) => each ?? []);
  const limits = numbers.filter(({ value }) => Number(value) >= 0);
  return (limits.length > 0 ? limits : numbers).toSorted((left, right) => Number(left.value) - Number(right.value))[0];
}

/** The value of a line in base units, or undefined if it is unresolved or invalid. */
function parseLine(setting: Setting, { node }: Line): SettingValue | undefined {
  if (node.kind === 'unresolved') return setting.fromVariables?.(node.variables);
  if (node.kind === 'resource' && setting.fromResource) return setting.fromResource(node.id);
  const value = parseSettingValue(node, setting.measure);
  return value === 0 && typeof setting.zero === 'number' ? setting.zero : value;
}

/** Whether a value means "no limit". If -1 does, so does any negative value, because -1 ms is converted to -0.001 s. */
const meansNoLimit = ({ noLimitValues = [] }: Setting, value: SettingValue): boolean =>
  typeof value === 'number' && (noLimitValues.includes(value) || (value < 0 && noLimitValues.includes(-1)));

/**
 * Converts the value of a setting to the profile inputs in `setting.reads`. `convert` is the conversion for one input.
 */
function convertToInputs(setting: Setting, line: Line, value: SettingValue, view: SectionView): ReadValue[] {
  if (meansNoLimit(setting, value)) return [];
  return (setting.reads ?? []).flatMap(({ convert, ...reads }): ReadValue[] => {
    const inputValue = convert === undefined ? value : convert(value, view);
    if (inputValue === undefined) return [];
    const origin = line.node.kind === 'scalar' ? line.node.from : undefined;
    const from = origin?.file === line.place.file && origin.line === line.place.line ? undefined : origin;
    const excerpts = listExcerpts(line.node);
    return [{ ...reads, value: inputValue, setting: line.label, place: line.place, ...(from && { from }), excerpts }];
  });
}

/** The name and location of a setting. For an absent setting, the location is that of its section. */
type SourcePosition = Pick<Line, 'label' | 'place'>;

function listUnlimited(
  setting: Setting,
  value: SettingValue | undefined,
  position: SourcePosition,
  view: SectionView,
): readonly OpenQuestion[] {
  const isUnlimited = value !== undefined && meansNoLimit(setting, value);
  const input = isUnlimited ? findMainInput(setting, view) : setting.unlimitedInput?.(value, view);
  return input === undefined ? [] : [createQuestion(position, { input, why: 'no limit' })];
}

function convertDefault(
  setting: Setting,
  value: SettingValue | undefined,
  { label, place }: SourcePosition,
  view: SectionView,
): ReadValue[] {
  if (value === undefined || meansNoLimit(setting, value)) return [];
  return (setting.reads ?? []).flatMap(({ convert, ...reads }): ReadValue[] => {
    const inputValue = convert === undefined ? value : convert(value, view);
    return inputValue === undefined ? [] : [{ ...reads, value: inputValue, setting: label, place, isDefault: true }];
  });
}

/** Picks the spelling of a setting that fits the section: by its `keyCase`, or else by the style of its other keys. */
function chooseSpelling(names: readonly string[], { lines, keyCase, name: sectionName = '' }: SettingsSection): string {
  const uses = (style: typeof keyCase, pattern: RegExp): boolean =>
    keyCase === undefined ? lines.some(({ label }) => pattern.test(label)) : keyCase === style;
  const isSnake = uses('snake', /_/);
  // A section without keys shows its naming convention only in its own name.
  const isPascal =
    keyCase === undefined && lines.length === 0 ? /^[A-Z]/.test(sectionName) : uses('pascal', /^[A-Z][a-z]/);
  const isCamel = uses('camel', /^[a-z]+[A-Z]/);
  return (
    names.find((name) => isSnake && name.includes('_')) ??
    names.find((name) => isPascal && /^[A-Z][a-z]/.test(name)) ??
    names.find((name) => isCamel && /^[a-z]+[A-Z]/.test(name)) ??
    (isCamel ? names[0]?.replaceAll(/_([a-z])/g, (_all, letter: string) => letter.toUpperCase()) : undefined) ??
    names[0] ??
    ''
  );
}

const invalidPrefix = 'not a valid';

/** Whether a question is about a malformed value, rather than an unresolved or missing one. */
export const isInvalidValue = ({ why }: OpenQuestion): boolean => why.startsWith(invalidPrefix);

/** Creates the open question for a line whose value cannot be used. There is none if the setting affects no input. */
function explainUnusableValue(setting: Setting, line: Line, view: SectionView): OpenQuestion[] {
  const input = findMainInput(setting, view);
  if (input === undefined) return [];
  const { node } = line;
  if (node.kind === 'scalar' && (node.value === null || node.value === '')) return [];
  const text = textOf(node) ?? '';
  const comment = /\s[#!;]/.test(text) ? '; a comment on the same line is part of the value' : '';
  const hint = mayGroupThousands(text) ? '; if the dot separates thousands, remove it' : comment;
  const why =
    node.kind === 'resource'
      ? 'refers to a value that is known only at deployment'
      : node.kind === 'unresolved'
        ? node.why
        : `${invalidPrefix} ${typeNames[setting.measure] ?? 'duration'}${hint}`;
  return [{ setting: line.label, place: line.place, input, why, isUnread: true }];
}

/** The main profile input that a setting affects in this section. */
function findMainInput(setting: Setting, view: SectionView): SettingInput | undefined {
  if (setting.modifies !== undefined) return setting.modifies;
  const [first, second] = setting.reads ?? [];
  // A setting can map to either of two inputs, as a retention does for a source or a dead-letter queue. The conversion
  // that applies to this section is the one that returns a value for a sample number.
  const applies = (reads: typeof first): boolean =>
    reads?.convert?.(1, view) !== undefined || reads?.convert === undefined;
  return applies(first) || second === undefined ? first?.input : applies(second) ? second.input : first?.input;
}

/** What error messages call the values of each unit. Units that are not listed are durations. */
const typeNames: Readonly<Partial<Record<string, string>>> = {
  count: 'integer',
  share: 'fraction',
  switch: 'boolean',
  word: 'value for this setting',
  words: 'list',
  B: 'size',
  kB: 'size',
  MB: 'size',
  'redis bytes': 'size',
};

const createQuestion = ({ label, place }: SourcePosition, { input, why }: SettingQuestion): OpenQuestion => ({
  setting: label,
  place,
  input,
  why,
});
