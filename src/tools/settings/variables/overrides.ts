// Finds the settings that a variable may override: those that use its default, and the keys that it is named after.
// Only the deployment knows whether the assignment applies, so it is reported and not used.
import { Cache } from '../cache.ts';
import { chooseEnvironment, findEnvironment, isStageName } from '../environments.ts';
import { findSettingByName, type Line, type SettingsSection } from '../section.ts';
import { createDoubt } from '../shapes/spring-properties.ts';
import {
  at,
  type Node,
  normalizeSettingName,
  type Place,
  scalar,
  textOf,
  traceUnresolved,
  type VariableDefault,
} from '../tree.ts';
import { type Assignment, listAssignments, listWords, removeComments } from './assignments.ts';
import { listDefaults } from './defaults.ts';
import { findProject, variableKinds } from './kinds.ts';

interface Repository {
  /** The text of each file, by name. */
  readonly contents: ReadonlyMap<string, string>;
  /** The documents of a file, or undefined if it is invalid. */
  readonly parse: (file: string) => Promise<readonly Node[] | undefined>;
  /** The names, such as `prod`, with which the user selected environments. */
  readonly requested: readonly string[];
  /** Whether the Terraform reader already handles this variable, because the file is a `.tfvars` of its module. */
  readonly isClaimed: (file: string, name: string) => boolean;
}

/** A file that mentions the name of a variable, and so may assign it. */
interface Candidate {
  readonly file: string;
  readonly text: string;
  /** The ancestor directories of the file, each with a trailing slash. */
  readonly folders: readonly string[];
  readonly isInvalid: boolean;
  readonly assignments: readonly Assignment[];
  /** For a Terragrunt file, the name of the module that it deploys: the last directory in its `source`. */
  readonly module: string | undefined;
}

/**
 * The stem of a name: its last segment, normalized so that it matches any spelling, such as `max-poll` or `MAX_POLL`.
 */
const findStem = (name: string): string => normalizeSettingName(name.split('.').at(-1) ?? '');

async function readCandidate(file: string, text: string, { parse }: Repository): Promise<Candidate> {
  const nodes = await parse(file);
  const keys = (nodes ?? []).flatMap((node) => listAssignments(node));
  const parsed = new Set(keys.map(({ name, place }) => `${name}:${place.line}`));
  const words = listWords(text, file).filter(({ name, place }) => !parsed.has(`${name}:${place.line}`));
  const module = file.endsWith('.hcl') ? /^[ \t]*source *= *"[^?\n]*\/([\w-]+)\/*["?]/m.exec(text)?.[1] : undefined;
  const folders = [...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index + 1));
  return { file, text, folders, isInvalid: nodes === undefined, assignments: [...keys, ...words], module };
}

const removeRegion = (stage: string): string => stage.replace(/[-_].*/, '');

/**
 * The deployment stage that a file's path names, such as `prod`. Directories shared with `declaring`, the file that
 * declares the variable, are ignored: a checkout under `~/dev` is not the dev stage.
 */
export function findPathStage(file: string, declaring: string): string | undefined {
  const shared = declaring.split('/');
  const directories = file.split('/').filter((part, index) => part !== shared[index]);
  const stage = [...directories, findEnvironment(file).name ?? ''].findLast(isStageName);
  return stage === undefined || file === declaring ? undefined : removeRegion(stage);
}

const nameProject = (project: string): string => project.split('/').at(-2) ?? '';

/** Leaves out the files of other environments, and of other projects that have a variable of the same name. */
function listApplicable(
  all: readonly Candidate[],
  { kind, name, file: own }: Pick<VariableDefault, 'kind' | 'name' | 'file'>,
  stages: readonly string[],
  { requested, isClaimed }: Repository,
  declaring = all.flatMap(({ file, text }) => (variableKinds[kind].declares(text, name, file) ? file : [])),
): readonly Candidate[] {
  const others = declaring.map(findProject).filter((project) => !own.startsWith(project));
  const { active, possible } = chooseEnvironment(stages, requested.filter(isStageName).map(removeRegion));
  const [projects, modules] = [new Set(others), new Set(others.map(nameProject))];
  const ownModule = nameProject(findProject(own));
  return all.filter(({ file, folders, module }) => {
    const isInOther = folders.some((folder) => projects.has(folder));
    if (module !== ownModule && (isInOther || (module !== undefined && modules.has(module)))) return false;
    return !isClaimed(file, name) && [undefined, ...active, ...possible].includes(findPathStage(file, own));
  });
}

/**
 * Whether an assignment differs from the variable's default. An unreadable value, such as a secret, counts as
 * different.
 */
function differs(
  { name, value }: Assignment,
  { kind, path, text }: Pick<VariableDefault, 'kind' | 'path' | 'text'>,
  all: readonly Assignment[],
): boolean {
  // Ignore a reference to a ConfigMap key if a ConfigMap's `data` assigns the variable. That entry is compared instead.
  if (textOf(at(value, 'configMapKeyRef', 'key')) === name && all.some(({ context }) => context === 'data'))
    return false;
  const leaf = path.reduce(
    (node: Node | undefined, key) => (node?.kind === 'list' ? node.items[Number(key)] : at(node, key)),
    (kind === 'terraform' ? undefined : at(value, 'value')) ?? value,
  );
  if (leaf?.kind !== 'scalar') return true;
  const assigned = textOf(leaf)?.trim();
  // `A: ${A:-1}` passes the variable on, with a default of its own.
  const [, passed, fallback = text] =
    /^\$\{?(?:env:)?(\w+)(?:(?::?-|[:,]) *['"]?([^}'"]*)['"]?)?\}?$/.exec(assigned ?? '') ?? [];
  return assigned !== undefined && (passed === name ? fallback : assigned)?.toLowerCase() !== text?.toLowerCase();
}

/**
 * Finds the first line that names the variable in a file that could not be parsed. Such a file may assign any
 * environment variable or Terragrunt input that it names.
 */
function findMention({ file, text, isInvalid }: Candidate, { kind, name }: VariableDefault): Node[] {
  if (!isInvalid || !(kind === 'terraform' ? file.endsWith('.hcl') : /^[A-Z\d_]+$/.test(name))) return [];
  const lines = removeComments(text).split('\n');
  const index = lines.findIndex((line) => line.split(/[^\w-]/).includes(name));
  return index < 0 ? [] : [scalar(lines[index] ?? '', { file, line: index + 1 })];
}

/** The files that mention each stem. Others are not parsed. */
async function indexCandidates(
  stems: readonly string[],
  repository: Repository,
): Promise<ReadonlyMap<string, readonly Candidate[]>> {
  const index = new Map(stems.map((stem): [string, Candidate[]] => [stem, []]));
  for (const [file, text] of repository.contents) {
    const folded = text.toLowerCase().replaceAll(/[-_.]/g, '');
    let candidate: Candidate | undefined;
    for (const [stem, found] of index) {
      if (!folded.includes(stem)) continue;
      candidate ??= await readCandidate(file, text, repository);
      found.push(candidate);
    }
  }
  return index;
}

/** The normalized start of the variables that can override the keys of a client. Empty if the keys have no prefix. */
const findPrefix = ({ keyPath = '', kind: { part } }: SettingsSection): string =>
  part === 'consumer' || part === 'producer' ? normalizeSettingName(keyPath) : '';

const doubtVariable = createDoubt('if the application reads that variable');

/** Makes each setting unresolved to which a variable gives another value, even if the file omits its key. */
function doubtKeys(section: SettingsSection, assignments: readonly Assignment[]): SettingsSection {
  const pattern = new RegExp(`^${findPrefix(section)}(?:properties|config)?(.+)`);
  let { lines } = section;
  for (const assignment of assignments) {
    const { form, name, place, value } = assignment;
    const key = pattern.exec(normalizeSettingName(name))?.[1] ?? '';
    const setting = findSettingByName(section.kind, key);
    // A key with dots is no variable, but part of a file such as that of another environment.
    if (setting === undefined || (form === 'key' && name.includes('.'))) continue;
    const own = lines.findLast((line) => line.setting === setting);
    const current = { kind: 'environment', path: [], text: textOf(own?.node) } as const;
    if (own?.override?.name === name || !differs(assignment, current, assignments)) continue;
    const line = own ?? { setting, name: key, label: name, place };
    const node = own?.node.kind === 'unresolved' ? own.node : doubtVariable(place, line.place);
    lines = [...lines.filter((each) => each !== own), { ...line, node: traceUnresolved(node, [own?.node, value]) }];
  }
  return { ...section, lines };
}

const locate = ({ file, line }: Place, name: string): string => `${file}:${line}:${normalizeSettingName(name)}`;

/** Where the values of a client are written, each with the name of the variable for its key. */
const locateValues = (client: SettingsSection): readonly string[] =>
  client.lines.flatMap(({ name, place, node }) => {
    const places = [place, node.place, (node.kind === 'scalar' && node.from) || place];
    return places.map((each) => locate(each, findPrefix(client) + name));
  });

/** Sets `override` on each line whose default is assigned another value, and applies `doubtKeys` to each client. */
export async function markOverrides(
  sections: readonly SettingsSection[],
  repository: Repository,
): Promise<readonly SettingsSection[]> {
  const used = sections
    .flatMap(({ lines, otherLines = [] }) => [...lines, ...otherLines])
    .flatMap(({ node }) => listDefaults(node));
  const clients = sections.filter(findPrefix);
  const first = used[0] ?? clients[0]?.place;
  if (first === undefined) return sections;
  const stems = [...used.map(({ name }) => findStem(name)), ...clients.map(findPrefix)];
  const candidates = await indexCandidates(stems, repository);
  const stages = [...new Set([...repository.contents.keys()].flatMap((file) => findPathStage(file, first.file) ?? []))];
  const found = new Cache<{ readonly assignments: readonly Assignment[]; readonly mention: Node | undefined }>();
  const mark = (line: Line): Line => {
    for (const variable of listDefaults(line.node)) {
      const { assignments, mention } = found.get([variable.kind, variable.name, variable.file], () => {
        const files = listApplicable(candidates.get(findStem(variable.name)) ?? [], variable, stages, repository);
        const all = files.flatMap((file) => file.assignments);
        return {
          assignments: all.filter((each) => variableKinds[variable.kind].assigns(each, variable)),
          mention: files.flatMap((file) => findMention(file, variable))[0],
        };
      });
      const others = assignments.filter((each) => differs(each, variable, assignments)).map(({ value }) => value);
      const place = assignments.find(({ value }) => value === others[0])?.place ?? mention?.place;
      if (place !== undefined)
        return { ...line, override: { name: variable.name, place, values: mention ? [...others, mention] : others } };
    }
    return line;
  };
  // A variable that was applied to the keys of one application is not for another, and is no client of its own.
  const applied = new Set(clients.flatMap(locateValues));
  const isApplied = ({ node, label }: Line): boolean => applied.has(locate(node.place, label.replace(/.*\./, '')));
  return sections.flatMap((section) => {
    const [name, read] = [findPrefix(section), section.lines.filter(({ setting }) => setting !== undefined)];
    const marked = {
      ...section,
      lines: section.lines.map(mark),
      ...(section.otherLines && { otherLines: section.otherLines.map(mark) }),
    };
    if (name === '') return read.length > 0 && read.every(isApplied) ? [] : marked;
    const sharing = clients.flatMap((other) => (findPrefix(other) === name ? other.place.file : []));
    const variable = { kind: 'environment', name, file: section.place.file } as const;
    const assignments = listApplicable(candidates.get(name) ?? [], variable, stages, repository, sharing)
      .flatMap((file) => file.assignments)
      .filter((each) => ![each, each.value].some(({ place }) => applied.has(locate(place, each.name))));
    return doubtKeys(marked, assignments);
  });
}
