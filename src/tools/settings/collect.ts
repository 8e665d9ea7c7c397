// Parses configuration files, applies the selected environment, and extracts their sections. A section is the
// configuration of one queue, topic, function, client or server.
import { posix } from 'node:path';
import { type Fault, InputError } from '../../profile/index.ts';
import { Cache } from './cache.ts';
import { entriesOf, folderOf, groupByFolder, type Node, type TextDocument } from './tree.ts';
import { isResource } from './absent.ts';
import { markPartial, type SettingsSection, type UnreadSetting } from './section.ts';
import { disable, skipDisabled } from './disabled.ts';
import { parseEmbeddedFiles } from './embedded.ts';
import { couldAffectPlan } from './files/relevance.ts';
import { listInactiveFiles, reportMissingBases, reportOtherEnvironment } from './other-environments.ts';
import { disableOutputTopics } from './output-topics.ts';
import { listQueueMentions } from './routes/queue-readers.ts';
import { connectRabbitmq } from './routes/rabbitmq.ts';
import { readArmSections, isArmTemplate } from './shapes/azure.ts';
import { isTerraform, readTerraform, type TerraformResult } from './shapes/terraform.ts';
import { callsMessagingModule } from './shapes/terraform-contents.ts';
import {
  isCloudFormationTemplate,
  openTemplateScope,
  readParameterFile,
  readResourceSections,
} from './shapes/cloudformation.ts';
import { avoidEnvironments, countOccurrences, nameContainers } from './identity.ts';
import { connectionSections, mentionsBroker, reportUnusedKeys } from './shapes/connections.ts';
import {
  applyEnvironments,
  findEnvironment,
  findNamedEnvironment,
  isEnvironment,
  isForDevelopment,
  isStageName,
  nameEnvironment,
} from './environments.ts';
import { openTemplate } from './shapes/helm.ts';
import { Includes, type MissingInclude, supportsIncludes } from './shapes/includes.ts';
import { mentionsTable, reportDedupTables } from './shapes/dynamodb.ts';
import { findHostSection } from './shapes/functions-host.ts';
import { listObjects, unifyParameters } from './shapes/openshift.ts';
import { findFlatSections } from './shapes/flat.ts';
import { readComposeSections, isCompose, isKubernetes, readKubernetesSections } from './shapes/kubernetes.ts';
import { isOwnProfile } from './shapes/own-profile.ts';
import { readDefinitionSections, isRabbitmqDefinitions } from './shapes/rabbitmq.ts';
import {
  type IncludeReader,
  listIncludedFiles,
  isServerless,
  listMissingParts,
  listServiceStages,
  readServerlessSections,
} from './shapes/serverless.ts';
import { findApplications } from './shapes/spring-applications.ts';
import { findLaunches } from './shapes/spring-deployments.ts';
import { findPlaceholderUsers, findSpringFiles } from './shapes/spring-files.ts';
import { listProfiles } from './shapes/spring-profiles.ts';
import { readSpring, type SpringReading } from './shapes/spring.ts';
import { applyStages } from './stages.ts';
import {
  mentionsSettings,
  readSyntax,
  rejectBicep,
  rejectUnknownSyntax,
  type SettingsFile,
  detectSyntax,
  decodeFile,
} from './syntax.ts';
import { findLocalSource, listBlocks } from './shapes/terraform-modules.ts';
import { markOverrides } from './variables/overrides.ts';

/** The sections in a set of files, and the problems found while reading them. */
export interface Collection {
  /** The parsed files. `kinds` lists what a file configures, such as `sqs-queue`. */
  readonly files: readonly { readonly file: string; readonly syntax: string; readonly kinds: readonly string[] }[];
  readonly sections: readonly SettingsSection[];
  /** The errors of files that could not be decoded or parsed. */
  readonly faults: readonly Fault[];
  /** Notes about valid files and resources that were skipped, such as a disabled queue. */
  readonly skipped: readonly Fault[];
  /** Modules and included files that are referred to, but missing. */
  readonly unread: readonly UnreadSetting[];
  /**
   * The Terraform module calls that were not read completely and so may have further queues: the reason by call name.
   */
  readonly incompleteCalls: ReadonlyMap<string, Fault>;
  /** The include directives in postgresql.conf or redis.conf whose file was not found. */
  readonly questions: readonly MissingInclude[];
  /** The names of all files that were given, sorted. */
  readonly scanned: readonly string[];
  /** The names of the environments and Spring profiles that `PATH#NAME` can select. */
  readonly profiles: readonly string[];
  /** The environment whose files were applied. Absent if only base files and defaults apply. */
  readonly environment?: string;
  /** The files of environments that were not selected, except for development environments. */
  readonly unselected: readonly string[];
  /** The names that would select a disabled section. */
  readonly disabled: readonly string[];
  readonly parsed: ParsedFiles;
}

/** What the sections were extracted from. A comparison with a baseline also needs the text that is in no section. */
export interface ParsedFiles extends Pick<TerraformResult, 'scopes'>, Pick<SpringReading, 'bodies'> {
  /** The documents of all other formats. */
  readonly documents: readonly TextDocument[];
  /** The files that were not parsed, because they mention no setting. */
  readonly others: readonly SourceFile[];
  readonly parse: (file: string) => Promise<readonly Node[] | undefined>;
  readonly readInclude: IncludeReader;
  readonly selectedNames: readonly string[];
}

interface SourceFile extends SettingsFile {
  readonly text: string;
  readonly syntax: string;
}

/** A progress callback. It is called before each relevant file is parsed. */
export type OnRead = (done: number, total: number) => void;

/**
 * Extracts the sections of all files. Their order matters only among named Terraform variable files.
 * @param names the queues, clients and environments that the user selected with `PATH#NAME`
 */
export async function collect(
  files: readonly SettingsFile[],
  names: readonly string[],
  onRead?: OnRead,
): Promise<Collection> {
  const faults: Fault[] = [];
  const texts = new Map<string, SourceFile>();
  const contents = new Map<string, string>();
  for (const file of files.toSorted((left, right) => (left.name < right.name ? -1 : 1))) {
    await collectFaults(faults, () => {
      const text = decodeFile(file);
      if (text === undefined) return;
      rejectBicep(file.name, text);
      contents.set(file.name, text);
      const syntax = detectSyntax(file.name, text);
      if (syntax !== undefined) texts.set(file.name, { ...file, text, syntax });
    });
  }
  const selectedNames = names.some(isStageName) ? names : [...names, ...findNamedEnvironment(files)];
  const allDocuments: TextDocument[] = [];
  const includedContent = new Includes(contents);
  const relevant = new Set(selectRelevantFiles([...texts.values()]));
  for (const [index, text] of [...relevant].entries()) {
    onRead?.(index, relevant.size);
    await collectFaults(faults, async () => {
      const parsed = await parseDocuments(text, texts, selectedNames);
      allDocuments.push(...parsed.map((document) => includedContent.expand(document)));
    });
  }
  for (const [name, text] of contents) {
    if (!texts.has(name) && !includedContent.files.has(name))
      await collectFaults(faults, () => rejectUnknownSyntax(name, text));
  }
  const { documents: stageDocuments, names: stages } = applyStages(
    allDocuments.filter(({ file }) => !includedContent.files.has(file)),
    selectedNames,
  );
  const applications = findApplications(stageDocuments.filter((document) => !isTerraform(document)));
  const springDocuments = new Set(applications.flatMap((each) => each.documents.map(({ origin }) => origin)));
  const overridableDocuments = new Set(listOverridable(stageDocuments, springDocuments));
  const environmentResult = applyEnvironments(
    [...overridableDocuments],
    selectedNames,
    (file) => texts.get(file)?.isNamed === true,
  );
  const documents = [
    ...stageDocuments.filter((document) => !overridableDocuments.has(document)),
    ...environmentResult.documents,
  ].toSorted((left, right) => Number(left.file > right.file) - Number(left.file < right.file));
  const terraform = readTerraform(documents.filter(isTerraform), files, selectedNames);
  const profiles = [
    ...new Set([
      ...applications.flatMap(listProfiles),
      ...environmentResult.names,
      ...stages,
      ...documents.flatMap(({ node }) => (isServerless(node) ? listServiceStages(node) : [])),
      ...terraform.variables.listEnvironments(),
    ]),
  ];
  const selectedEnvironments = selectedNames.filter((name) => isEnvironment(name, profiles));
  const otherDocuments = documents.filter((document) => !springDocuments.has(document));
  const spring = readSpring(applications, findLaunches(otherDocuments, contents), selectedEnvironments);
  const includes = await parseServerlessIncludes(otherDocuments, texts, faults);
  const readInclude: IncludeReader = (path, from) => includes.get(resolveRelativePath(path, from));
  const folders = groupByFolder(otherDocuments);
  // An included template is part of its service, and not a second stack.
  const plainDocuments = otherDocuments.filter(
    (each) => !isTerraform(each) && !(includes.has(each.file) && isCloudFormationTemplate(each.node)),
  );
  const namedSections = nameContainers([
    ...spring.sections,
    ...terraform.sections.map((section) => avoidEnvironments(section, profiles)),
    ...plainDocuments.flatMap((each) =>
      disable(extractSections(each, folders.get(folderOf(each.file)) ?? [], readInclude, selectedNames), each.disabled),
    ),
  ]);
  const declaredSections = disableOutputTopics(namedSections, documents);
  const { sections: enabledSections, skipped: disabled } = skipDisabled(declaredSections, names);
  const enabledSet = new Set(enabledSections);
  // An invalid or missing file can override the clients and servers that are configured in its directory.
  const invalidFiles = new Set(faults.map(({ place, position }) => position?.file ?? place));
  const incompleteFolders = new Set([
    ...files.filter((file) => invalidFiles.has(file.name) && couldAffectPlan(file)).map(({ name }) => folderOf(name)),
    ...[...includedContent.missing.values()].map(({ place }) => folderOf(place.file)),
  ]);
  const sections = [
    ...connectRabbitmq(enabledSections, listQueueMentions(documents, enabledSections), names).map((section) =>
      markPartial(section, !isResource(section.kind) && incompleteFolders.has(folderOf(section.place.file))),
    ),
    ...connectionSections(
      documents.filter((each) => !isOwnProfile(each.node) && each.disabled === undefined),
      enabledSections,
    ),
  ];
  const unusedFiles = [
    ...environmentResult.unused.filter(({ file }) => mentionsSettings(contents.get(file) ?? '')),
    ...terraform.variables.listUnused(),
    ...applications.flatMap((application) => listInactiveFiles(application, spring.applied)),
  ];
  const applied = [...(environmentResult.applied ?? []), ...terraform.variables.listApplied(), ...spring.applied];
  const environment = nameEnvironment(applied);
  const parse: ParsedFiles['parse'] = (file) => readNodes(file, allDocuments, texts, selectedNames);
  const others = [...texts.values()].filter((text) => !relevant.has(text));
  return {
    files: listFiles(allDocuments, sections),
    sections: await markOverrides(sections, {
      contents,
      requested: selectedNames,
      parse,
      isClaimed: (file, name) => terraform.variables.ownsVariable(file, name),
    }),
    parsed: {
      scopes: terraform.scopes,
      bodies: spring.bodies,
      documents: plainDocuments,
      others,
      parse,
      readInclude,
      selectedNames,
    },
    faults,
    skipped: [
      ...terraform.skipped,
      ...disabled,
      ...reportUnusedKeys(documents, sections),
      ...documents.flatMap(reportDedupTables),
      ...(selectedEnvironments.length > 0 ? [] : unusedFiles.map(reportOtherEnvironment)),
    ],
    unread: [
      ...terraform.unread,
      ...spring.unread,
      ...(selectedEnvironments.length > 0 ? [] : reportMissingBases(unusedFiles, files)),
      ...documents.flatMap(({ file, node }) =>
        isServerless(node) ? listMissingParts(node, (path) => texts.has(resolveRelativePath(path, file))) : [],
      ),
    ],
    incompleteCalls: terraform.incomplete,
    profiles,
    ...(environment !== undefined && { environment }),
    unselected: unusedFiles.flatMap(({ file, name }) => (isForDevelopment(name) ? [] : file)),
    disabled: declaredSections.flatMap((section) => (enabledSet.has(section) ? [] : (section.name ?? section.kind.id))),
    questions: [...includedContent.missing.values()],
    scanned: files.map(({ name }) => name).toSorted(),
  };
}

/** Returns the trees of a file's enabled documents, parsing the file if necessary, or undefined if it is invalid. */
async function readNodes(
  file: string,
  allDocuments: readonly TextDocument[],
  texts: ReadonlyMap<string, SourceFile>,
  selectedNames: readonly string[],
): Promise<readonly Node[] | undefined> {
  const [parsedDocuments, text] = [allDocuments.filter((each) => each.file === file), texts.get(file)];
  try {
    const documents =
      parsedDocuments.length > 0 || text === undefined
        ? parsedDocuments
        : await parseDocuments(text, texts, selectedNames);
    return documents.flatMap(({ node, disabled }) => (disabled === undefined ? node : []));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return undefined;
  }
}

/**
 * The documents of plain keys and values, which the file of an environment can override key by key. Deployment
 * templates are excluded, and so are Spring and Terraform files, which have their own precedence rules.
 */
function listOverridable(
  documents: readonly TextDocument[],
  spring: ReadonlySet<TextDocument>,
): readonly TextDocument[] {
  const counts = countOccurrences(documents.flatMap(({ file, embedded }) => (embedded === undefined ? file : [])));
  return documents.filter((document) => {
    const { file, node, embedded } = document;
    const formats = [isCloudFormationTemplate, isServerless, isCompose, isKubernetes, isArmTemplate, isOwnProfile];
    const isDeploymentFile = formats.some((is) => is(node));
    return (
      embedded === undefined &&
      counts.get(file) === 1 &&
      !isDeploymentFile &&
      !isTerraform(document) &&
      !spring.has(document)
    );
  });
}

function listFiles(documents: readonly TextDocument[], sections: readonly SettingsSection[]): Collection['files'] {
  const files = new Map<string, { readonly syntax: string; readonly kinds: Set<string> }>();
  for (const { file, syntax, node } of documents) {
    // Entries can come from included files.
    for (const name of [file, ...entriesOf(node).map(({ place }) => place.file)]) {
      if (!files.has(name)) files.set(name, { syntax, kinds: new Set() });
    }
  }
  for (const { place, kind, lines } of sections) {
    files.get(place.file)?.kinds.add(kind.id);
    for (const { setting, place: linePlace } of lines)
      if (setting !== undefined) files.get(linePlace.file)?.kinds.add(kind.id);
  }
  return [...files].map(([file, { syntax, kinds }]) => ({ file, syntax, kinds: [...kinds] }));
}

/** Runs `work`. If it throws an `InputError`, appends the errors to `faults` instead. */
async function collectFaults(faults: Fault[], work: () => Promise<void> | void): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    faults.push(...error.faults);
  }
}

/** The files to parse: those that mention relevant settings, and those that may define their variables or overrides. */
function selectRelevantFiles(texts: readonly SourceFile[]): readonly SourceFile[] {
  const relevant = new Set(
    texts.filter(
      ({ text, syntax }) =>
        supportsIncludes(syntax) ||
        mentionsSettings(text) ||
        mentionsBroker(text) ||
        mentionsTable(text) ||
        (syntax === 'hcl' && callsMessagingModule(text)),
    ),
  );
  const folders = new Set([...relevant].map(({ name }) => folderOf(name)));
  const bases = new Set([...relevant].map(({ name }) => findEnvironment(name).base));
  const usesHelm = [...relevant].some(({ text }) => text.includes('.Values.'));
  const usesTerraform = [...relevant].some(({ name, syntax }) => isTerraform({ file: name, syntax }));
  const withConfigMaps = new Set(
    [...relevant].flatMap(({ name, text }) => (/configMap(?:Key)?Ref/.test(text) ? folderOf(name) : [])),
  );
  const isSpringFile = findSpringFiles([...relevant].map(({ text }) => text));
  const namesPlaceholder = findPlaceholderUsers(texts.flatMap(({ name, text }) => (isSpringFile(name) ? text : [])));
  const isSupportingFile = ({ name, text, syntax }: SourceFile): boolean =>
    (usesTerraform && isTerraform({ file: name, syntax })) ||
    (usesHelm && /(?:^|\/)values[^/]*\.ya?ml$/.test(name)) ||
    (withConfigMaps.has(folderOf(name)) && /\bkind"?: *["']?ConfigMap\b/.test(text)) ||
    isSpringFile(name) ||
    ((syntax === 'yaml' || syntax === 'env') && namesPlaceholder(text)) ||
    bases.has(findEnvironment(name).base) ||
    (folders.has(folderOf(name)) &&
      (syntax === 'env' || (syntax === 'json' && /ParameterKey|"Parameters"|deploymentParameters\.json/.test(text))));
  return texts.filter((text) => relevant.has(text) || isSupportingFile(text));
}

/** A file is parsed once, whichever environments and other files it is read with, unless they change its text. */
const parsedFiles = new WeakMap<Uint8Array, Cache<Promise<readonly Node[]>>>();

function parseOnce({ name, bytes, text, syntax }: SourceFile): Promise<readonly Node[]> {
  const byName = parsedFiles.get(bytes) ?? new Cache();
  parsedFiles.set(bytes, byName);
  return byName.get([name, text], () => readSyntax(syntax, text, name));
}

/** The local `source` paths of the module calls in a Terraform file. An invalid file has none; `collect` reports it. */
export async function listLocalSources(file: SettingsFile): Promise<readonly string[]> {
  try {
    const text = decodeFile(file) ?? '';
    const syntax = /\bsource"?\s*[=:]\s*"\./.test(text) ? detectSyntax(file.name, text) : undefined;
    const nodes = syntax === undefined ? [] : await parseOnce({ ...file, text, syntax });
    return nodes.flatMap((node) => listBlocks(node, 'module')).flatMap(({ value }) => findLocalSource(value) ?? []);
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/** Parses a file and the files embedded in it, and substitutes Helm values for their `.Values` references. */
async function parseDocuments(
  { name, bytes, text, syntax }: SourceFile,
  texts: ReadonlyMap<string, SourceFile>,
  selectedNames: readonly string[],
): Promise<TextDocument[]> {
  const template =
    syntax === 'yaml' ? await openTemplate(name, unifyParameters(text), texts, selectedNames) : undefined;
  const nodes = await parseOnce({ name, bytes, syntax, text: template?.text ?? text });
  const documents = nodes.flatMap(listObjects).map((node): TextDocument => ({ file: name, syntax, node }));
  const embedded = syntax === 'yaml' || syntax === 'hcl' ? await parseEmbeddedFiles(documents) : [];
  return [...documents, ...embedded].map((document) => template?.resolve(document) ?? document);
}

/**
 * Detects the format of a document and extracts its sections.
 * @param documents all documents in the same directory
 */
function extractSections(
  document: TextDocument,
  documents: readonly TextDocument[],
  readInclude: IncludeReader,
  selectedNames: readonly string[],
): readonly SettingsSection[] {
  const { node } = document;
  if (isCloudFormationTemplate(node))
    return readResourceSections(node, openTemplateScope(document, documents), document.file);
  if (isServerless(node)) return readServerlessSections(document, readInclude, selectedNames);
  if (isCompose(node)) return readComposeSections(document, indexEnvVariables(documents));
  if (isRabbitmqDefinitions(node)) return readDefinitionSections(node);
  if (isOwnProfile(node)) return [];
  const host = findHostSection(document);
  if (host !== undefined) return [host];
  if (isArmTemplate(node)) return readArmSections(document, documents);
  if (isKubernetes(node)) return readKubernetesSections(document, documents);
  if (readParameterFile(node).length > 0 && documents.some((other) => isCloudFormationTemplate(other.node))) return [];
  return findFlatSections(node, { client: detectKafkaClient(document), environment: indexEnvVariables(documents) });
}

/**
 * An INI file with `[section]` headers is assumed to configure a Python or C program, whose Kafka client is librdkafka.
 */
const detectKafkaClient = ({ node, syntax }: TextDocument): string | undefined =>
  syntax === 'ini' && entriesOf(node).some(({ value }) => value.kind === 'mapping') ? 'librdkafka' : undefined;

/** The variables that the `.env` files among the documents define, by name. */
const indexEnvVariables = (
  documents: readonly TextDocument[],
): ReadonlyMap<string, ReturnType<typeof entriesOf>[number]> =>
  new Map(
    documents
      .filter(({ syntax }) => syntax === 'env')
      .flatMap(({ node }) => entriesOf(node).map((entry) => [entry.key, entry] as const)),
  );

/** Parses the files that Serverless Framework configurations include. Only files in `texts` are considered. */
async function parseServerlessIncludes(
  documents: readonly TextDocument[],
  texts: ReadonlyMap<string, SourceFile>,
  faults: Fault[],
): Promise<ReadonlyMap<string, Node>> {
  const nodesByFile = new Map<string, Node>();
  for (const { file, node } of documents) {
    if (!isServerless(node)) continue;
    for (const path of listIncludedFiles(texts.get(file)?.text ?? '')) {
      const name = resolveRelativePath(path, file);
      const text = texts.get(name);
      if (text === undefined || nodesByFile.has(name)) continue;
      await collectFaults(faults, async () => {
        const [first] = await readSyntax(text.syntax, text.text, text.name);
        if (first !== undefined) nodesByFile.set(name, first);
      });
    }
  }
  return nodesByFile;
}

/** Resolves `path` against the directory of the file `from`, without accessing the file system. */
const resolveRelativePath = (path: string, from: string): string => posix.join(folderOf(from), path);
