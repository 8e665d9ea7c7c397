// A Terraform module is a directory. This file indexes its blocks, and finds the directories that it calls.
import { posix } from 'node:path';
import {
  at,
  maxNestingDepth,
  entriesOf,
  groupByFolder,
  type Node,
  rejectFile,
  type SettingEntry,
  type TextDocument,
  textOf,
} from '../tree.ts';

export interface Resource {
  readonly type: string;
  readonly entry: SettingEntry;
}

export interface TerraformModule {
  readonly folder: string;
  readonly documents: readonly TextDocument[];
  /** By the name that refers to each: `var.x`, `local.x`, `module.x`, `output.x`, `TYPE.x` or `data.TYPE.x`. */
  readonly blocks: ReadonlyMap<string, SettingEntry>;
  /** The local module of each call, if its files were read. */
  readonly callees: ReadonlyMap<string, TerraformModule>;
}

/**
 * Returns the directory of the module that `file` calls with a local `source`, such as `../queue`. If it returns
 * undefined, `source` is joined to the directory of `file`.
 */
export type SourceResolver = (file: string, source: string) => string | undefined;

export const isModuleFile = (file: string): boolean => /\.tf(?:\.json)?$/.test(file);

/** Terraform ignores a module file whose name starts with a dot. It does load such a variable file. */
export const isHidden = (file: string): boolean => /(?:^|\/)\.[^/]*$/.test(file) && isModuleFile(file);

export const listBlocks = (node: Node, kind: string): readonly SettingEntry[] =>
  entriesOf(node)
    .filter(({ key }) => key === kind)
    .flatMap(({ value }) => entriesOf(value));

export const listResources = (node: Node, kind = 'resource'): readonly Resource[] =>
  listBlocks(node, kind).flatMap(({ key: type, value }) => entriesOf(value).map((entry) => ({ type, entry })));

/** Terraform downloads every source that does not start with `./` or `../`. */
export function findLocalSource(call: Node): string | undefined {
  const source = textOf(at(call, 'source'));
  return source !== undefined && /^\.{1,2}\//.test(source) ? source : undefined;
}

const prefixes = { variable: 'var', locals: 'local', module: 'module', output: 'output' };

const nameBlocks = ({ node }: TextDocument): readonly (readonly [string, SettingEntry])[] => [
  ...Object.entries(prefixes).flatMap(([kind, prefix]) =>
    listBlocks(node, kind).map((entry) => [`${prefix}.${entry.key}`, entry] as const),
  ),
  ...listResources(node).map(({ type, entry }) => [`${type}.${entry.key}`, entry] as const),
  ...listResources(node, 'data').map(({ type, entry }) => [`data.${type}.${entry.key}`, entry] as const),
];

/**
 * The modules among the documents, by directory.
 * @throws InputError if modules call each other in a cycle, or are nested too deeply.
 */
export function indexModules(
  documents: readonly TextDocument[],
  resolveSource: SourceResolver,
): ReadonlyMap<string, TerraformModule> {
  const folders = groupByFolder(documents);
  const modules = new Map<string, TerraformModule>();
  // The number of levels of module calls below each module.
  const heights = new Map<TerraformModule, number>();
  const index = (folder: string, callers: readonly string[]): TerraformModule => {
    const own = folders.get(folder) ?? [];
    const callees = new Map<string, TerraformModule>();
    const chain = [...callers, folder];
    let height = 0;
    for (const { key, value, place } of own.flatMap(({ node }) => listBlocks(node, 'module'))) {
      const source = findLocalSource(value);
      const target = source && (resolveSource(place.file, source) ?? joinFolder(folder, source));
      if (target === undefined || !folders.has(target)) continue;
      if (chain.includes(target)) {
        const cycle = [...chain.slice(chain.indexOf(target)), target].map((each) => each || './').join(' → ');
        rejectFile(
          place,
          `the Terraform module "${key}" is part of a cycle: ${cycle}`,
          'modules that do not call themselves',
        );
      }
      const known = modules.get(target);
      if (chain.length + ((known && heights.get(known)) ?? 0) > maxNestingDepth)
        rejectFile(
          place,
          `Terraform modules are nested deeper than ${maxNestingDepth} levels`,
          'fewer levels of modules',
        );
      const callee = known ?? index(target, chain);
      callees.set(key, callee);
      height = Math.max(height, 1 + (heights.get(callee) ?? 0));
    }
    // Other tools, such as Terragrunt and Packer, keep locals and variables of their own in the same directory.
    const moduleLast = own.toSorted((one, other) => Number(isModuleFile(one.file)) - Number(isModuleFile(other.file)));
    const module = { folder, documents: own, blocks: new Map(moduleLast.flatMap(nameBlocks)), callees };
    modules.set(folder, module);
    heights.set(module, height);
    return module;
  };
  return new Map([...folders.keys()].map((folder) => [folder, modules.get(folder) ?? index(folder, [])]));
}

const joinFolder = (caller: string, source: string): string => posix.join(caller, source, '/').replace(/^\.\/$/, '');

/** The modules that no other one calls. Terraform is run in those. */
export function listRoots(modules: ReadonlyMap<string, TerraformModule>): readonly TerraformModule[] {
  const called = new Set([...modules.values()].flatMap(({ callees }) => [...callees.values()]));
  return [...modules.values()].filter((module) => !called.has(module));
}
