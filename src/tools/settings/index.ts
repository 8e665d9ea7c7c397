// Turns configuration files into profile inputs and findings. The terms in this folder are:
// - section: the configuration of one queue, topic, function, client or server.
// - part: a role in a plan, such as source, consumer, producer or broker.
// - alternative: one candidate for a part, such as one of several queues.
// - variant: a combination of one alternative per part, which can be planned.
// - layer: the profile inputs that come from the files, by path.
// - family: a broker with all its clients.
import type { Evidence, IgnoredQueue, QueueName } from '../../model/inputs.ts';
import type { Fault } from '../../profile/index.ts';
import type { SettingInput } from '../../systems/setting.ts';
import { addUnread, addUnreadSources, toTrace } from './add-unread.ts';
import {
  type Alternative,
  choose,
  combine,
  findCall,
  maxCombinations,
  narrow,
  pairSelected,
  type Parts,
  groupByPart,
  reportFailureQueues,
  sectionsIn,
} from './alternatives.ts';
import { Aliases } from './aliases.ts';
import { Cache } from './cache.ts';
import { collect, type Collection, type OnRead } from './collect.ts';
import { isEnvironment, listEnvironmentNames } from './environments.ts';
import {
  type DeadSetting,
  evaluate,
  type Links,
  type OpenQuestion,
  type ReadValue,
  flagOutOfRange,
} from './evaluate.ts';
import { hashFiles } from './excerpts.ts';
import {
  omitBrokerParts,
  listSelectedBrokers,
  listSourcesAndConsumers,
  listUnusedServers,
  restrictToBroker,
  disambiguateNames,
} from './broker-filter.ts';
import {
  declaresSource,
  limitToStore,
  emptyLayer,
  checkSettings,
  omitQuietDefaults,
  repeatFindings,
  buildLayer,
  reportMisspellings,
  type SettingsFinding,
  type SettingsLayer,
} from './profile-layer.ts';
import { hasOnlyFollowed, keepDeclaredBrokers } from './followed-modules.ts';
import { joinSelected, keepJoined, suggestJoins } from './joins.ts';
import { indexLinks } from './links.ts';
import { type Conflict, dropAnswered, merge, type Merged } from './merge.ts';
import { type Misspelling, findMisspellings } from './misspelled.ts';
import { leaveConflictsOpen, type Provenance, traceProvenance } from './module-instances.ts';
import { listSteps, readQueueName } from './routes/steps.ts';
import { describeScope } from './scope.ts';
import { listSecondary, markRead } from './secondary.ts';
import { keepBroker, markQueued, type StatedBroker } from './stated-broker.ts';
import { suggestSelection } from './suggestion.ts';
import type { SettingsFile } from './syntax.ts';
import type { UnreadSetting } from './section.ts';
import type { Place } from './tree.ts';
import { UnlinkedConsumers } from './unlinked-consumers.ts';
import { createUnreadFinder, listSilent, type UnreadFinder } from './unread.ts';

export { maxFileBytes } from './tree.ts';
export type { SettingsFile } from './syntax.ts';
export type { SettingsFinding } from './profile-layer.ts';
export type { SettingsLayer } from './profile-layer.ts';

/** A value for the report. If the files have several queues or clients, `of` names the one that it belongs to. */
export interface ShownValue extends ReadValue {
  readonly of?: string;
}

/** An input that the files do not determine, or a request to select one of the queues or clients in `among`. */
export interface ShownQuestion extends Omit<OpenQuestion, 'input'> {
  readonly input?: SettingInput;
  readonly among?: readonly string[];
  /** Command-line arguments that would select one of them. */
  readonly example?: string;
}

/** The result of reading configuration files: their values, open questions, findings and variants. */
export interface SettingsReading {
  readonly files: Collection['files'];
  /** The number of files examined, including those without relevant settings. */
  readonly filesScanned?: number;
  readonly values: readonly ShownValue[];
  readonly questions: readonly ShownQuestion[];
  /** Settings that are present but have no effect. */
  readonly dead: readonly DeadSetting[];
  readonly conflicts: readonly Conflict[];
  readonly findings: readonly SettingsFinding[];
  /** The errors of files that could not be decoded or parsed. */
  readonly faults: readonly Fault[];
  readonly skipped: Collection['skipped'];
  readonly incompleteCalls?: Collection['incompleteCalls'];
  /** The names of the queues, clients and environments that `PATH#NAME` can select. */
  readonly names: readonly string[];
  /** The user's selections that match a queue or client, including by an alias that is not in `names`. */
  readonly aliases?: readonly string[];
  /** The profile inputs of the parts that have only one alternative, or whose alternative the user selected. */
  readonly layer: SettingsLayer;
  /** Every combination of alternatives. If there is nothing to choose, there is one variant with empty `names`. */
  readonly variants: readonly SettingsVariant[];
  /** Says why no queue or consumer applies, if all of them are on another broker than the profile names. */
  readonly mismatch?: string;
}

/** The settings of one combination of a queue and its clients. */
export interface SettingsVariant {
  /**
   * The variant's consumer has no settings of its own, and the same file declares another consumer. A command that
   * makes only one plan uses the other consumer.
   */
  readonly isSecondary?: boolean;
  /**
   * The names of all queues and clients in the variant, even if they needed no choice, and of their Terraform blocks.
   */
  readonly members?: readonly string[];
  /** The variant has only the settings that several queues have in common. */
  readonly isShared?: boolean;
  /** Where the queues and clients are declared, which shows whether variants come from the same Terraform block. */
  readonly provenance?: Provenance;
  /** The names of the alternatives that distinguish this variant from the others. */
  readonly names: readonly string[];
  /** Those of the names that belong to its queue and its consumer. */
  readonly readers?: readonly string[];
  readonly layer: SettingsLayer;
  /** The queues and consumers that were left out because the profile names another broker. */
  readonly ignoredQueues?: readonly IgnoredQueue[];
  /** Hashes of the files and of the unread settings, with which a comparison with a baseline detects edits. */
  readonly evidence?: Evidence;
  readonly origin?: VariantOrigin;
  readonly conflicts: readonly Conflict[];
  readonly findings: readonly SettingsFinding[];
}

/** What a variant was built from. */
export interface VariantOrigin {
  readonly alternatives: readonly Alternative[];
  readonly unread: readonly UnreadSetting[];
  readonly links: Links;
  readonly collection: Collection;
}

/** Returns the settings that apply to the broker that a profile names, or to any broker if it names none. */
export type ReadingForBroker = (broker?: StatedBroker) => SettingsReading;

/**
 * @param names chooses among several queues, clients and environments
 * @param paths the arguments that named the files, for suggestions
 */
export type SettingsSelector = (
  names: readonly string[],
  paths: readonly string[],
  onRead?: OnRead,
) => Promise<ReadingForBroker>;

interface EvaluatedFiles extends GroupedSections {
  readonly collection: Collection;
  readonly aliases: Aliases;
  /**
   * Whether a name only selects among existing alternatives. Any other name may add one, such as a disabled queue, so
   * the files must be evaluated again.
   */
  readonly isChoice: (name: string) => boolean;
}

/** How many evaluations are cached for one set of files. */
const maxCachedEvaluations = 16;

/**
 * Returns a function that selects queues and clients from the files. The files are evaluated once per environment,
 * however many queues are selected. Their order matters only among named Terraform variable files.
 */
export function openSettings(files: readonly SettingsFile[], hashes = hashFiles(files)): SettingsSelector {
  const cache = new Cache<Promise<EvaluatedFiles>>(maxCachedEvaluations);
  return async (names, paths, onRead) => {
    const evaluateFor = (selectedNames: readonly string[]): Promise<EvaluatedFiles> =>
      cache.get(selectedNames, () => evaluateFiles(files, selectedNames, onRead));
    const environments = listEnvironmentNames(names, (await evaluateFor([])).collection.profiles);
    const shared = await evaluateFor(environments);
    const isShared = names
      .flatMap((name) => name.split('+'))
      .every((name) => environments.includes(name) || shared.isChoice(name));
    return select(isShared ? shared : await evaluateFor(names), names, paths, hashes);
  };
}

async function evaluateFiles(
  files: readonly SettingsFile[],
  names: readonly string[],
  onRead: OnRead | undefined,
): Promise<EvaluatedFiles> {
  const collection = await collect(files, names, onRead);
  const grouped = groupIntoParts(collection.sections, names);
  const [aliases, disabled] = [new Aliases(grouped.parts, grouped.links), new Set(collection.disabled)];
  return { ...grouped, collection, aliases, isChoice: (name) => aliases.has(name) && !disabled.has(name) };
}

const listNames = (parts: Parts): readonly string[] => [
  ...new Set([...parts.values()].flat().flatMap(({ name, sourceName = name }) => [name, sourceName])),
];

/** Applies the user's `PATH#NAME` selections to the evaluated files. */
function select(
  evaluation: EvaluatedFiles,
  selectors: readonly string[],
  paths: readonly string[],
  hashes: Evidence['files'],
): ReadingForBroker {
  const { collection } = evaluation;
  const aliases = selectors.filter((name) => evaluation.aliases.has(name) && !isEnvironment(name, collection.profiles));
  const names = [...new Set([...selectors, ...evaluation.aliases.resolve(aliases)])];
  // The names can pair a Lambda function with a queue in another stack, although no reference connects the two.
  const join =
    joinSelected(collection.sections, evaluation.parts, evaluation.links, selectors) ??
    joinSelected(collection.sections, evaluation.parts, evaluation.links, names);
  const grouped = join === undefined ? evaluation : groupIntoParts(join.sections, names);
  const selected = new Set(names);
  const all = pairSelected(join === undefined ? grouped.parts : keepJoined(grouped.parts, join), selected);
  const skipped = [
    ...collection.skipped,
    ...grouped.skipped,
    ...suggestJoins(all, grouped.links, { paths, names: names.filter((name) => !name.includes('+')) }),
  ];
  return (broker) => {
    const declaredOnly = broker ? { parts: all, unread: [] } : keepDeclaredBrokers(all, selected, grouped.links);
    const {
      parts = declaredOnly.parts,
      ignored = [],
      isMismatch,
    } = broker ? keepBroker(all, broker, selected, grouped.links) : {};
    const unread = [...collection.unread, ...declaredOnly.unread];
    // Files that describe another service do have settings, so the plan must not warn that they have none.
    const [firstFile] = isMismatch === true ? [] : collection.scanned;
    const empty = firstFile === undefined ? undefined : emptyLayer(firstFile);
    const reading = {
      ...buildReading({ ...collection, skipped, unread, hashes }, parts, grouped, selected, paths, empty),
      aliases,
    };
    if (broker === undefined) return reading;
    const [first] = isMismatch === true ? ignored : [];
    return {
      ...reading,
      variants: reading.variants.map((variant) => ({
        ...variant,
        layer: markQueued(variant.layer, broker),
        ignoredQueues: ignored,
      })),
      ...(first &&
        !hasOnlyFollowed(all, selected) && {
          mismatch: `the ${first.kind} at ${first.file}:${first.line} does not belong to the source ${broker.name}`,
        }),
    };
  };
}

/** The sections grouped by their part in a plan, and the results that do not depend on the selected broker. */
interface GroupedSections {
  readonly parts: Parts;
  readonly links: Links;
  readonly findUnread: UnreadFinder;
  /** Reports consumers that may read a queue, although no reference connects them to it. */
  readonly unlinked: UnlinkedConsumers;
  readonly misspelled: readonly Misspelling[];
  /** The names that the queues have in their broker. */
  readonly declared: readonly QueueName[];
  readonly skipped: readonly Fault[];
}

function groupIntoParts(sections: Collection['sections'], names: readonly string[]): GroupedSections {
  const links = indexLinks(sections);
  const evaluations = sections.map((section) => flagOutOfRange(evaluate(section, links)));
  const findUnread = createUnreadFinder(sections, links);
  const parts = disambiguateNames(leaveConflictsOpen(groupByPart(evaluations, links, findUnread, names)), links);
  return {
    parts,
    links,
    findUnread,
    unlinked: new UnlinkedConsumers(parts, links),
    misspelled: findMisspellings(sections),
    declared: sections.flatMap((section) => (section.kind.part === 'source' ? [readQueueName(section, links)] : [])),
    skipped: reportFailureQueues(evaluations, parts, links),
  };
}

/**
 * Builds the result for the selected names, with one variant for each combination of the remaining alternatives.
 * @param empty the layer for a variant that has no relevant settings
 */
function buildReading(
  collection: Collection & { readonly hashes: Evidence['files'] },
  parts: Parts,
  { links, findUnread, misspelled, unlinked, declared }: GroupedSections,
  names: ReadonlySet<string>,
  paths: readonly string[],
  empty: SettingsLayer | undefined,
): SettingsReading {
  const families = listSelectedBrokers(parts, names, links);
  const isSingleBroker = families.length < 2;
  const brokerParts = isSingleBroker ? restrictToBroker(parts, families[0], links) : omitBrokerParts(parts);
  const choice = choose(brokerParts, names, links);
  const { chosen } = choice;
  const openChoices = isSingleBroker
    ? choice.open
    : [{ part: 'source' as const, among: listSourcesAndConsumers(parts) }, ...choice.open];
  const merged = merge(chosen);
  const unusedServers = listUnusedServers(parts, families, links).map((server) => ({
    server,
    serverSettings: merge([server]),
  }));
  const candidates = openChoices.flatMap(({ among }) => among);
  const candidateSettings = candidates.map((alternative) => ({ alternative, merged: merge([alternative]) }));
  const values: ShownValue[] = [
    ...listValues(merged),
    ...unusedServers.flatMap(({ serverSettings }) => listValues(serverSettings)),
    ...candidateSettings.flatMap((each) =>
      listValues(each.merged).map((value) => ({ ...value, of: each.alternative.name })),
    ),
  ];
  const servers = unusedServers.map(({ server }) => server);
  const evaluations = [...chosen, ...servers, ...candidates].flatMap((alternative) => alternative.evaluations);
  const choices = new Map([...parts].map(([part]) => [part, listCandidates(part, parts, chosen, names)]));
  const combinationsByBroker = (isSingleBroker ? [families[0]] : families).map((family) =>
    combine(restrictToBroker(choices, family, links), links),
  );
  const combinations = combinationsByBroker.flatMap(({ all }) => all);
  const example = suggestSelection(combinations, candidates, {
    paths,
    names: [...names].filter((name) => !name.includes('+')),
  });
  const secondaryConsumers = listSecondary(
    listSourcesAndConsumers(parts).filter((each) => candidates.includes(each)),
    findUnread,
  );
  const queues = (choices.get('source') ?? []).map(({ name }) => name);
  const buildVariant = (all: readonly Alternative[], fallback?: SettingsLayer): SettingsVariant => {
    const variantSettings = merge(all);
    const typos = misspelled.filter(({ section }) => sectionsIn(all).includes(section));
    const isSecondary = all.some((each) => secondaryConsumers.has(each));
    const baseLayer = buildLayer(variantSettings, all, links, typos);
    const layer = isSecondary ? markRead(baseLayer) : baseLayer;
    const provenance = traceProvenance(all, links);
    const nameChoices = (some: readonly Alternative[]): readonly string[] => {
      const own = some.filter((alternative) => candidates.includes(alternative)).map(({ name }) => name);
      return provenance.hasCall ? [...new Set(own)] : own;
    };
    const isInEffect = ({ defaultAt }: UnreadSetting): boolean =>
      variantSettings.overridden.every(({ place }) => place !== defaultAt);
    const unread = [...dropAnswered(all).flatMap(findUnread).filter(isInEffect), ...unlinked.report(all)];
    const variant = {
      names: nameChoices(all),
      readers: nameChoices(all.filter(({ part }) => part === 'source' || part === 'consumer')),
      members: all.flatMap((each) => [each.name, ...(findCall(each)?.names ?? each.heads[0]?.block?.labels ?? [])]),
      provenance,
      origin: { alternatives: all, unread, links, collection },
      isSecondary,
      layer: layer.size + variantSettings.conflicts.length === 0 ? (fallback ?? layer) : layer,
      conflicts: variantSettings.conflicts,
      evidence: {
        files: collection.hashes,
        unselected: collection.unselected,
        hasSource: declaresSource(all),
        queues,
        incompleteCalls: collection.incompleteCalls,
        scope: describeScope(all, variantSettings, links, collection.environment),
        declared,
        route: all.flatMap((each) => listSteps(each, links)),
        unread: [...traceWithoutWarning(all), ...unlinked.trace(all)],
      },
      findings: sortFindings([...reportMisspellings(typos), ...repeatFindings(checkSettings(layer), variantSettings)]),
    };
    return addUnread(variant, unread);
  };
  const variants = combinations.map((all) => buildVariant(all, empty));
  const findings = sortFindings([
    ...reportMisspellings(misspelled),
    ...variants.flatMap((variant) => variant.findings),
    ...unusedServers.flatMap(({ server, serverSettings }) =>
      repeatFindings(checkSettings(buildLayer(serverSettings, [server], links, [])), serverSettings),
    ),
  ]);
  const reading: SettingsReading = {
    files: collection.files,
    filesScanned: collection.scanned.length,
    values: omitQuietDefaults(values, findings).toSorted(byPlace),
    questions: [
      ...collection.questions,
      ...merged.questions,
      ...unusedServers.flatMap(({ serverSettings }) => serverSettings.questions),
      ...new Set(candidateSettings.flatMap((each) => each.merged.questions)),
      ...openChoices.map(({ among }) => createChoiceQuestion(among, example)),
    ].toSorted(byPlace),
    dead: [
      ...new Set(evaluations.flatMap(({ dead }) => dead)),
      ...merged.overridden,
      ...candidateSettings.flatMap((each) => each.merged.overridden),
    ].toSorted(byPlace),
    conflicts: [...merged.conflicts, ...candidateSettings.flatMap((each) => each.merged.conflicts)],
    findings,
    faults: collection.faults,
    skipped: collection.skipped,
    incompleteCalls: collection.incompleteCalls,
    names: [...listNames(parts), ...collection.profiles],
    layer: buildVariant(chosen).layer,
    variants,
  };
  const unchecked = combinationsByBroker.every(({ isComplete }) => isComplete) ? [] : [reportUnchecked(candidates)];
  return addUnreadSources(reading, [...collection.unread, ...unchecked]);
}

/** The unread settings that get no warning, but whose edits a comparison with a baseline must still detect. */
const traceWithoutWarning = (all: readonly Alternative[]): Evidence['unread'] =>
  dropAnswered(all).flatMap((evaluation) =>
    listSilent(evaluation).map((entry) => ({
      ...toTrace(entry),
      ...limitToStore(evaluation.section.kind.store),
    })),
  );

const locate = ([first]: readonly Alternative[]): Place =>
  first?.evaluations[0]?.section.place ?? { file: '', line: 1 };

const reportUnchecked = (among: readonly Alternative[]): UnreadSetting => ({
  setting: 'other combinations',
  place: locate(among),
  reason: `the queues and clients form more than ${maxCombinations.toLocaleString('en')} combinations. Each was checked, but not with all others. Pass one service at a time`,
});

const listValues = ({ values, repeats }: Merged): readonly ReadValue[] => [...values.values(), ...repeats];

/** The alternatives that are still possible for a part: the chosen one, or else all that match the names. */
function listCandidates(
  part: Alternative['part'],
  parts: Parts,
  chosen: readonly Alternative[],
  names: ReadonlySet<string>,
): readonly Alternative[] {
  const chosenForPart = chosen.filter((alternative) => alternative.part === part);
  return chosenForPart.length > 0 ? chosenForPart : narrow(parts.get(part) ?? [], names);
}

function createChoiceQuestion(among: readonly Alternative[], example: string): ShownQuestion {
  const names = among.map(({ name }) => name);
  const place = locate(among);
  const pluralNouns = {
    source: 'queues or topics',
    consumer: 'consumers',
    producer: 'producers',
    outbox: 'connectors',
  };
  const part = among[0]?.part ?? 'source';
  const isMixed = among.some((each) => each.part !== part || each.sourceName !== undefined);
  const noun = isMixed ? 'queues and consumers' : Object.entries(pluralNouns).find(([key]) => key === part)?.[1];
  return {
    setting: '(choice)',
    place,
    why: `the files describe several ${noun ?? 'components'}; select one, for example with ${example}`,
    among: names,
    example,
  };
}

/** Sorts findings by severity and then by location. A finding that several variants share is kept once. */
function sortFindings(findings: readonly SettingsFinding[]): readonly SettingsFinding[] {
  const uniqueFindings = new Map(
    findings.toReversed().map((each) => [`${each.rule} ${each.level} ${each.setting} ${each.file}:${each.line}`, each]),
  );
  const order = { failure: 0, warning: 1, info: 2 };
  return [...uniqueFindings.values()].toSorted(
    (left, right) =>
      order[left.level] - order[right.level] ||
      compare(left.file, right.file) ||
      left.line - right.line ||
      compare(left.rule, right.rule),
  );
}

const compare = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);

const byPlace = (
  left: { readonly place: Place; readonly setting: string },
  right: { readonly place: Place; readonly setting: string },
): number =>
  compare(left.place.file, right.place.file) ||
  left.place.line - right.place.line ||
  compare(left.setting, right.setting);
