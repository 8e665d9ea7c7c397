// Finds the launches of Spring Boot applications in the files that deploy them.
import {
  at,
  entriesOf,
  folderOf,
  groupByFolder,
  mapping,
  type Node,
  scalar,
  type SettingEntry,
  type TextDocument,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { removeComments } from '../variables/assignments.ts';
import { isCloudFormationTemplate } from './cloudformation.ts';
import { findVariables } from './container-variables.ts';
import {
  expandComposeVariables,
  isCompose,
  isKubernetes,
  listComposeContainers,
  listPodContainers,
  parseAssignment,
  type Container,
} from './kubernetes.ts';
import { isOwnProfile } from './own-profile.ts';
import { createLaunch, isForSpring, type Launch, selectsFiles, splitWords, toWord } from './spring-launch.ts';

/** `documents` are those that belong to no application, and `contents` has the text of every file by name. */
export function findLaunches(
  documents: readonly TextDocument[],
  contents: ReadonlyMap<string, string>,
): readonly Launch[] {
  const folders = groupByFolder(documents);
  const variableFiles = new Map(
    documents.flatMap(({ file, syntax, node }) => (syntax === 'env' ? [[file, node]] : [])),
  );
  const containers = new Map(
    documents.map((document): [TextDocument, readonly Container[]] => {
      if (isCompose(document.node)) return [document, listComposeContainers(document, variableFiles, contents)];
      const siblings = folders.get(folderOf(document.file)) ?? [];
      return [document, isKubernetes(document.node) ? listPodContainers(document, siblings) : []];
    }),
  );
  const loaded = new Set([...containers.values()].flat().flatMap(({ sources }) => sources));
  return [
    ...[...containers].flatMap(([document, own]) => {
      const { file, node, disabled } = document;
      const launches =
        own.length > 0
          ? own.map((each) => launchContainer(file, each))
          : loaded.has(node)
            ? []
            : readDocument(document);
      return launches.map((launch) => ({ ...launch, disabled }));
    }),
    ...[...contents].flatMap(([file, text]) =>
      /(?:^|\/)(?:Docker|Container)file$/.test(file) ? readDockerfile(file, text) : [],
    ),
  ];
}

function launchContainer(file: string, { name, aliases, platform, variables, command, unread }: Container): Launch {
  const words = command.flatMap((part) => (part.kind === 'list' ? part.items.map(toWord) : splitWords(part)));
  const launch = createLaunch(file, variables, words);
  return { ...launch, container: name, aliases, platform, missing: unread };
}

function readDocument({ file, node, syntax, embedded }: TextDocument): readonly Launch[] {
  if (syntax === 'env') {
    const environment = new Map(entriesOf(node).map((entry) => [entry.key, entry]));
    // `:-` shows a shell's placeholder, in which Spring would see a negative default.
    const variables = entriesOf(node).map((entry) =>
      textOf(entry.value)?.includes(':-') === true
        ? { ...entry, value: expandComposeVariables(entry.value, environment) }
        : entry,
    );
    return embedded === undefined && /(?:Docker|Container)file$/.test(file) ? [] : [createLaunch(file, variables)];
  }
  if (isKubernetes(node) && at(node, 'data') !== undefined) {
    const variables = entriesOf(at(node, 'data')).filter(({ key }) => !/\.(?:ya?ml|properties|sh)$/.test(key));
    const isSecret = textOf(at(node, 'kind')) === 'Secret';
    const hide = (entry: SettingEntry): SettingEntry => ({
      ...entry,
      value: traceUnresolved(unresolved('comes from a Secret', entry.place, [entry.key]), [
        mapping([entry], entry.place),
      ]),
    });
    return [
      {
        ...createLaunch(file, isSecret ? variables.map(hide) : variables),
        aliases: [textOf(at(node, 'metadata', 'name')) ?? ''],
      },
    ];
  }
  if (isOwnProfile(node)) return [];
  const found = findVariables(node);
  const values = new Set(found.map(({ value }) => value));
  const texts = listScalars(node).filter((text) => !values.has(text));
  // A list of `NAME=value`, as in the literals of Kustomize.
  const literals = texts.filter((text) => /^[A-Z_]+=/.test(textOf(text) ?? '')).flatMap(parseAssignment);
  const variables = [...found, ...literals];
  const isSpring = ({ key, value }: SettingEntry): boolean => /spring/i.test(`${key} ${textOf(value)}`);
  // The readers of Terraform and CloudFormation evaluate the variables, and make sections of them.
  const isEvaluated = syntax === 'hcl' || isCloudFormationTemplate(node);
  // Each mention is a launch of its own, because the file can describe several containers.
  const groups = [variables.filter((each) => !isSpring(each)), ...variables.filter(isSpring).map((each) => [each])];
  return [
    ...groups.flatMap((group) => (group.length === 0 ? [] : weaken(createLaunch(file, group), isEvaluated))),
    ...texts
      .filter((text) => /-[D-]spring\./.test(textOf(text) ?? ''))
      .map((text) => weaken(createLaunch(file, [], [], splitWords(text)), false)),
  ];
}

function listScalars(node: Node): readonly Node[] {
  if (node.kind === 'mapping') return node.entries.flatMap(({ value }) => listScalars(value));
  if (node.kind === 'expression') return node.operands.flatMap(listScalars);
  return node.kind === 'list' ? node.items.flatMap(listScalars) : [node];
}

/**
 * For a file such as the values of a chart, which does not show how its values reach the application. It declares the
 * profiles, and the rest may apply.
 */
function weaken(launch: Launch, omitsSettings: boolean): Launch {
  const all = [...launch.properties, ...launch.possible];
  const choosesProfiles = ({ key }: { readonly key: string }): boolean => key.startsWith('spring.profiles.');
  const rest = all.filter(
    (each) => !choosesProfiles(each) && (!omitsSettings || selectsFiles(each) || !each.key.startsWith('spring.')),
  );
  return { ...launch, properties: all.filter(choosesProfiles), spellings: [], possible: rest };
}

/** A container can replace the variables and the command of its image. */
const readDockerfile = (file: string, text: string): readonly Launch[] =>
  removeComments(text)
    .split('\n')
    .flatMap((line, index) => {
      if (/^\s*(?:RUN|ARG)\b/i.test(line) || !/spring[._]/i.test(line)) return [];
      const place = { file, line: index + 1 };
      const assignments = line.replace(/^\s*ENV\s+(\w+)\s+/i, '$1=').matchAll(/\b(SPRING_\w+)=["']?([^\s"']*)/g);
      const variables = [...assignments].map(([, key = '', value = '']) => ({
        key,
        place,
        value: scalar(value, place),
      }));
      const options = line.match(/-[D-]spring\.[^\s"']+/g) ?? [];
      const launch = createLaunch(
        file,
        variables,
        [],
        options.map((option) => toWord(scalar(option, place))),
      );
      const possible = [...launch.properties, ...launch.possible];
      return isForSpring(launch) ? { ...launch, properties: [], possible } : [];
    });
