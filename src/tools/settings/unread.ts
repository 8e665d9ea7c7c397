// Finds the "unread" settings of configuration files: those that can affect delivery but did not reach the plan, such
// as unknown keys and unresolved values. A section is the configuration of one queue, topic, function, client or
// server.
import type { UnreadConsequence } from '../../model/index.ts';
import { findAffectedInput, findOnlyConsequence } from '../../systems/delivery-keys.ts';
import type { SettingInput } from '../../systems/setting.ts';
import { printQuantity } from '../../units/index.ts';
import { type Links, type SectionEvaluation, viewOf } from './evaluate.ts';
import { inferSectionInputs } from './links.ts';
import { findMisspellings } from './misspelled.ts';
import type { Line, SettingsSection, UnreadSetting } from './section.ts';
import { redactVariableName } from './shapes/placeholders.ts';
import { findShortRetry } from './short-retries.ts';
import { isEmpty, listOf, type Node, normalizeSettingName, textOf } from './tree.ts';
import { listDefaults, listOtherwise } from './variables/defaults.ts';

/**
 * Whether a line is an environment variable without a messaging term in its name. All libraries of a process share its
 * environment, so such a variable is taken to belong to another library.
 */
const isForeignVariable = ({ label }: Line): boolean =>
  /^[A-Z\d_]+$/.test(label) && !/KAFKA|CELERY|RABBIT|NATS|PULSAR|DEBEZIUM|SPRING|CONSUMER|PRODUCER|QUEUE/.test(label);

/**
 * Lists the keys that the planner does not know but whose names suggest an effect on delivery. `known` has the values
 * to skip: those that some section reads, or that are reported as misspelled.
 */
function listUnknownKeys({ kind, lines, otherLines = [] }: SettingsSection, known: ReadonlySet<Node>): UnreadSetting[] {
  const unknown = [...lines, ...otherLines].filter((line) => !known.has(line.node) && !isForeignVariable(line));
  const disabled = unknown.flatMap(({ name, node }) =>
    textOf(node) === 'false' ? (/^(.+\.)enabled$/i.exec(name)?.[1] ?? []) : [],
  );
  const groups = kind.part === 'store' ? [] : (kind.groups ?? []).map(normalizeSettingName);
  return unknown.flatMap(({ name, label, node, place }): UnreadSetting[] => {
    if (node.kind === 'unresolved' && groups.includes(normalizeSettingName(name)))
      return [{ setting: label, place, reason: node.why }];
    const input = isEmpty(node) ? undefined : findAffectedInput(kind, name, textOf(node));
    if (input === undefined || disabled.some((prefix) => name.startsWith(prefix))) return [];
    const only = findOnlyConsequence(name, textOf(node));
    return [{ setting: name.endsWith(label) ? name : label, place, input, ...(only && { only }) }];
  });
}

/** Merges the unread keys of a short retry schedule into one entry, which matters only for a window below one day. */
function mergeShortRetry(
  unread: readonly UnreadSetting[],
  section: SettingsSection,
  all: readonly SettingsSection[],
): readonly UnreadSetting[] {
  const retry = findShortRetry(section, all);
  const own = unread.filter(({ place }) => retry?.lines.some((line) => line.place === place));
  if (retry === undefined || own[0] === undefined) return unread;
  const belowWindow = '1 d';
  const reason = `its retries wait up to ${printQuantity(retry.seconds, 's')} in total, which a plan ignores if its window is at least ${belowWindow}`;
  const node = listOf(
    retry.lines.map((line) => line.node),
    own[0].place,
  );
  return [
    { ...own[0], node, reason, belowWindow, only: 'duplicates' },
    ...unread.filter((each) => !own.includes(each)),
  ];
}

const listMissingTargets = (section: SettingsSection, links: Links): UnreadSetting[] =>
  section.lines.flatMap(({ setting, name, label, node, place }) => {
    if (setting?.relation === undefined || isEmpty(node) || links.linked(section, setting.relation) !== undefined)
      return [];
    const input = setting.unknownIfMissing?.(viewOf(section, links));
    const reason = 'it refers to a resource that was not found in these files';
    return input === undefined ? [] : { setting: label === 'name' ? name : label, place, reason, input };
  });

/**
 * Inputs, such as sizes and names, that are usually supplied at deployment. If their value cannot be resolved, they
 * remain open questions and are not reported as unread.
 */
const deploymentInputs: ReadonlySet<string> = new Set<SettingInput>([
  'source.partitions',
  'source.replicas',
  'source.basicTier',
  'source.partitionedEntity',
  'source.groupThroughput',
  'source.pushes',
  'source.deadLetters',
  'consumer.concurrency',
  'consumer.memberId',
  'consumer.randomGroup',
  'consumer.onTimeLimit',
  'practices.transactionalId',
]);

export const isDeploymentInput = (input: string): boolean => deploymentInputs.has(input);

const affectsVerdict = ({ kind }: SettingsSection, input: SettingInput): boolean =>
  !isDeploymentInput(input) && (kind.part !== 'store' || input === 'inbox.window');

/** Inputs that only affect how many duplicates the broker stores, whatever their values. */
const duplicateInputs: ReadonlySet<SettingInput> = new Set(['producer.idempotent', 'source.duplicateDetection']);

const describeConsequence = (input: SettingInput): { readonly only?: UnreadConsequence } =>
  duplicateInputs.has(input) ? { only: 'duplicates' } : {};

/** The inputs that a line sets, or would set with another value. */
function listInputs(
  line: Line,
  { section, values, dead, isDeadLetter }: SectionEvaluation,
  known: ReadonlySet<Node>,
): readonly SettingInput[] {
  const { setting, name, label, node, place } = line;
  const read = values.filter((each) => each.place === place && each.setting === label).map(({ input }) => input);
  if (read.length > 0 && setting !== undefined) return read;
  if (isDeadLetter === true || dead.some((each) => each.place === place)) return [];
  if (setting !== undefined) return [setting.modifies ?? setting.reads?.[0]?.input ?? []].flat();
  return known.has(node) || isForeignVariable(line)
    ? []
    : [findAffectedInput(section.kind, name, undefined) ?? []].flat();
}

/** Lists the variables whose default was used for a setting although another file assigns them a different value. */
function listOverrides(evaluation: SectionEvaluation, known: ReadonlySet<Node>): UnreadSetting[] {
  const { section } = evaluation;
  return [...section.lines, ...(section.otherLines ?? [])].flatMap((line): UnreadSetting[] => {
    const { override, label, place } = line;
    const input = override && listInputs(line, evaluation, known).find((each) => affectsVerdict(section, each));
    if (override === undefined || input === undefined) return [];
    const what = listDefaults(line.node).some(({ kind }) => kind === 'helm') ? 'Helm default' : 'default';
    const reason = `it may replace the ${what} that was used for ${label} (${place.file}:${place.line})`;
    return [
      {
        setting: redactVariableName(override.name),
        place: override.place,
        node: listOf(override.values, override.place),
        reason,
        input,
        hidesInput: true,
        defaultAt: place,
        ...describeConsequence(input),
      },
    ];
  });
}

const listUnresolved = ({ section, questions }: SectionEvaluation): UnreadSetting[] =>
  questions.flatMap(({ setting, place, input, why, isUnread }) =>
    isUnread !== true || !affectsVerdict(section, input)
      ? []
      : { setting, place, input, hidesInput: true, reason: why, ...describeConsequence(input) },
  );

/**
 * Reports a log or archive with unlimited retention. A plan derives the replay delay from the retention, and no input value can
 * express "unlimited", so the delay is unknown.
 */
const listEndlessReplays = ({ section, unlimited }: SectionEvaluation, links: Links): UnreadSetting[] =>
  unlimited
    .filter(
      ({ input }) =>
        input === 'horizons.replay' ||
        (input === 'source.retention' && inferSectionInputs(section, links)['source.kind'] === 'log'),
    )
    .map(({ setting, place }) => ({
      setting,
      place,
      reason: 'it keeps records without a time limit, so a replay can be of any age',
      input: 'horizons.replay',
      isUnlimited: true,
      only: findOnlyConsequence(setting, undefined) ?? 'replay',
    }));

/**
 * Gives an entry a `node`, unless it has one: the value on its line, and any unevaluated Terraform `for_each`. The node
 * is hashed later, so that a comparison with a baseline detects edits.
 */
function addValueNode(entry: UnreadSetting, { lines, otherLines = [], instances }: SettingsSection): UnreadSetting {
  const own = [...lines, ...otherLines].filter(({ place }) => place === entry.place).map(({ node }) => node);
  return { node: listOf(instances ? [...own, instances] : own, entry.place), ...entry };
}

/**
 * Lists the settings that get no warning, but whose edits a comparison with a baseline must still detect: unresolved
 * values of a store that may be only a cache, and defaults that the file of an unselected environment overrides.
 */
export function listSilent({ section, questions, values }: SectionEvaluation): readonly UnreadSetting[] {
  const ofStore = questions
    .filter(
      ({ input, isUnread }) => isUnread === true && section.kind.part === 'store' && !affectsVerdict(section, input),
    )
    .map(({ setting, place, input }) => addValueNode({ setting, place, input, hidesInput: true }, section));
  const replaced = section.lines
    .filter((line) => values.some(({ place, isDefault }) => place === line.place && !isDefault))
    .map(({ label, place, node }) => ({ setting: label, place, node: listOf(listOtherwise(node), place) }));
  return [...ofStore, ...replaced.filter(({ node }) => node.items.length > 0)];
}

/** Lists what a section says about delivery that reaches no input. */
export type UnreadFinder = (evaluation: SectionEvaluation) => readonly UnreadSetting[];

export function createUnreadFinder(sections: readonly SettingsSection[], links: Links): UnreadFinder {
  const misspelled = new Set(findMisspellings(sections).map(({ place }) => place));
  const known = new Set(
    sections.flatMap(({ lines }) =>
      lines.flatMap(({ setting, node, place }) => (setting !== undefined || misspelled.has(place) ? node : [])),
    ),
  );
  const ofSections = new Map(
    sections.map((section) => [
      section,
      [
        ...(section.unread ?? []),
        ...mergeShortRetry(listUnknownKeys(section, known), section, sections),
        ...listMissingTargets(section, links),
      ],
    ]),
  );
  return (evaluation) =>
    [
      // The other settings of a dead-letter queue apply to its own consumers.
      ...(ofSections.get(evaluation.section) ?? []).filter(
        ({ input }) => evaluation.isDeadLetter !== true || input === 'horizons.replay',
      ),
      ...listUnresolved(evaluation),
      ...listOverrides(evaluation, known),
      ...listEndlessReplays(evaluation, links),
    ].map((entry) => addValueNode(entry, evaluation.section));
}
