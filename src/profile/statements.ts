import { inputAt, type InputDeclaration, inputs, findChoice, spellClearly } from '../model/inputs.ts';
import type { Fault } from '../errors/input-error.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { locateBudgets } from './budgets.ts';
import { expectedEffects, firstEffectPath, objectToEffects, secondEffectPath, splitEffects } from './effect-list.ts';
import { type FaultList, MAX_FAULTS } from './fault-list.ts';
import {
  firstSegment,
  type MetadataKey,
  isMetadataKey,
  isProfileKey,
  keysOf,
  schemaKey,
  sections,
  splitAtKnownSection,
} from './keys.ts';
import { type Entry, type Scalar, describeNodeKind, type SourcePosition, type Tree, printTree } from './tree.ts';
import type { Provenance, ValueLocation } from './provenance.ts';
import { acceptValue, readSingle, readText, type ValueProblem } from './single-value.ts';
import { acceptsValue, exampleOf, describeExpected, readValue } from './value.ts';
import { type Deprecation, findDeprecations, migratePath } from './migration.ts';
import { resemblesKey, suggestPaths } from './suggestions.ts';
import { findShortName, resolveKey, type ShortName } from './short-names.ts';
import { describeRepeat, resolveAssignment } from './short-values.ts';
import { nameKey, writeArguments } from './input-names.ts';
import { readRate } from './peak-rate.ts';
import { readMultiple } from './preset-capacities.ts';
import { isListInput } from './input-tree.ts';
import type { Statement } from './statement.ts';

/** The value of a metadata key (`name`, `description`, `extends` or `from`), or one item if the value is a list. */
export interface MetadataEntry extends ValueLocation {
  readonly text: string;
}

/** The parsed content of one file, preset, flag or set of library values. */
export interface Statements {
  /** The input values, by dotted path. */
  readonly byPath: ReadonlyMap<string, Statement>;
  readonly metadata: ReadonlyMap<string, readonly MetadataEntry[]>;
  readonly deprecations: readonly Deprecation[];
  /** See `hasSavedSpelling`. */
  readonly isSavedSpelling?: true;
}

/**
 * Validates a parsed tree, extracts its input values and adds any errors to `faults`. `path` is the key whose value the
 * tree is, or '' for a whole profile.
 */
export function readStatements(tree: Tree, path: string, provenance: Provenance, faults: FaultList): Statements {
  const reader = new StatementReader(provenance, faults);
  reader.read(path === '' ? omitSchemaKey(tree) : tree, path);
  return reader.statements();
}

const omitSchemaKey = (tree: Tree): Tree =>
  tree.kind === 'mapping' ? { ...tree, entries: tree.entries.filter(({ key }) => key !== schemaKey) } : tree;

const metadataFormats: Readonly<Record<MetadataKey, { expected: string; example: string; takesList?: true }>> = {
  name: { expected: 'a name', example: 'payments-ledger' },
  description: { expected: 'a sentence', example: 'payments-ledger' },
  extends: { expected: 'a preset or a file', example: 'payments-ledger', takesList: true },
  from: { expected: 'a file, directory or glob', example: '../infra#orders', takesList: true },
};

class StatementReader {
  readonly #provenance: Provenance;
  readonly #byPath = new Map<string, Statement>();
  /**
   * The same values by the path that their key names, to detect repeated keys. That path can differ from the one in
   * `#byPath`: `source: queue` names `source.system`, but sets `source.kind`.
   */
  readonly #byKey = new Map<string, Statement>();
  readonly #headings = new Map<string, readonly MetadataEntry[]>();
  readonly #deprecations: Deprecation[] = [];
  readonly #faults: FaultList;
  /** No top-level key resembles a profile key, so the file is probably not a profile. */
  #isNotProfile = false;

  constructor(provenance: Provenance, faults: FaultList) {
    this.#provenance = provenance;
    this.#faults = faults;
  }

  statements(): Statements {
    return { byPath: this.#byPath, metadata: this.#headings, deprecations: this.#deprecations };
  }

  read(tree: Tree, path: string, keyPosition: SourcePosition | undefined = tree.position): void {
    const declaration = inputAt(migratePath(path));
    // `source`, `effect` and `cost` are short names if their value is a scalar, and sections otherwise.
    const short =
      sections.has(path) && (tree.kind === 'mapping' || tree.kind === 'list') ? undefined : findShortName(path);
    const effects = resolveKey(path) === firstEffectPath ? splitEffects(tree) : undefined;
    if (effects !== undefined) this.#readEffects(tree, effects, path);
    else if (short !== undefined) this.#readShortName(tree, path, short);
    else if (declaration !== undefined) this.#readInput(tree, path, declaration);
    else if (isMetadataKey(path)) this.#readMetadata(tree, path);
    else if (path.endsWith('.key') && sections.has(path) && tree.kind === 'list') this.read(tree, `${path}.columns`);
    else if (path === '' || sections.has(path)) this.#readSection(tree, path);
    else this.#rejectUnknownKey(path, keyPosition, tree);
  }

  #readSection(tree: Tree, path: string): void {
    if (path === '') this.#isNotProfile = isNotProfile(tree);
    // A single unknown key may be a typo in a new profile, so it gets an error of its own instead of "no profile keys".
    const isForeign = path === '' && this.#isNotProfile && tree.kind === 'mapping' && tree.entries.length > 1;
    if (tree.kind === 'mapping' && !isForeign) {
      for (const entry of tree.entries) this.#readEntry(entry, path);
      return;
    }
    const keys = keysOf(path);
    const where = this.#provenance.where(tree.position, path);
    this.#faults.add(tree.position, () => ({
      ...where,
      // Do not echo a whole file. It was probably passed by mistake, and may contain secrets.
      ...(tree.kind !== 'empty' && path !== '' && { given: printTree(tree) }),
      message: path === '' ? describeNonProfile(tree) : `must be a mapping, but found ${describeNodeKind(tree)}`,
      expected: `a mapping with the keys ${keys.join(', ')}`,
      example: printSectionExample(path, keys, this.#provenance),
      ...this.#suggestFromFlag(where),
    }));
  }

  /** Suggests `--from` for a YAML file that is not a profile, since it is most likely the service's configuration. */
  #suggestFromFlag({ position }: ValueLocation): Pick<Fault, 'suggestion'> {
    return this.#isNotProfile && position !== undefined
      ? { suggestion: `--from ${quoteForShell(position.file)}, which reads the configuration of a service` }
      : {};
  }

  #readEntry({ key, keyPosition, value }: Entry, section: string): void {
    const path = section === '' ? key : `${section}.${key}`;
    const isWholePath = section === '' && inputAt(migratePath(key)) !== undefined;
    if (key.includes('.') && !isWholePath) this.#rejectDottedKey(path, key, keyPosition, value);
    else if (key === '') this.#rejectUnknownKey(path, keyPosition, value);
    else if (!isEmptied(value, path)) this.read(value, path, keyPosition);
  }

  #rejectDottedKey(path: string, key: string, keyPosition: SourcePosition | undefined, value: Tree): void {
    if (inputAt(migratePath(path)) === undefined && !sections.has(path))
      return this.#rejectUnknownKey(path, keyPosition, value);
    this.#faults.add(keyPosition, () => ({
      ...this.#provenance.where(keyPosition, path),
      given: key,
      message: `dotted key "${key}" is not the full path of an input`,
      expected: 'nested keys, or a full path at the top level',
      example: printNested(path, printTree(value)),
    }));
  }

  /**
   * Reads the value of a short name, such as `database`. The error for a URL, list or mapping omits the value, because
   * the file may be another tool's configuration and contain a password.
   */
  #readShortName(tree: Tree, key: string, short: ShortName): void {
    const declaration = inputs[short.path];
    const isUrl = printTree(tree).includes('://');
    if (tree.kind !== 'mapping' && tree.kind !== 'list' && !isUrl)
      return this.#readInput(tree, key, declaration, short);
    const expected = /\.(?:system|store)$/.test(short.path) ? 'the name of a system' : describeExpected(declaration);
    this.#faults.add(tree.position, () => ({
      ...this.#provenance.where(tree.position, key),
      message: `takes ${expected} here, not ${tree.kind === 'scalar' ? 'a URL' : describeNodeKind(tree)}`,
      example: this.#provenance.example(key, exampleOf(declaration)),
    }));
  }

  #readEffects(list: Tree, items: readonly Tree[], key: string): void {
    const [declaration, short] = [inputs[firstEffectPath], findShortName(key)];
    const unknown = items.find((item) => !readValue(firstEffectPath, declaration, resolveNames(key, item).tree).ok);
    if (unknown !== undefined)
      return short ? this.#readShortName(unknown, key, short) : this.#readInput(unknown, key, declaration);
    const [first, second] = items;
    const message = objectToEffects(items.map(printTree));
    if (message !== undefined)
      return this.#faults.add(list.position, () => ({
        ...this.#provenance.where(list.position, key),
        given: printTree(list),
        message,
        expected: expectedEffects,
        example: writeAssignment('effect', 'insert,email', this.#provenance),
      }));
    if (first !== undefined) this.#readInput(first, key, declaration, short);
    if (second === undefined) return;
    const written = printTree(resolveNames(key, second).tree);
    const value = findChoice(written, declaration) ?? written;
    const [where, origin] = [this.#provenance.where(second.position, key), this.#provenance.origin(second.position)];
    this.#store({ ...where, path: secondEffectPath, value, written, origin }, secondEffectPath, second.position);
  }

  /** Errors name the key as the user wrote it; the value is stored under its current path. */
  #readInput(given: Tree, path: string, declared: InputDeclaration, short?: ShortName): void {
    const { current, tree, alias } = resolveNames(path, given);
    const declaration = inputAt(current) ?? declared;
    // Some values depend on other inputs, and are resolved after all sources are read. A peak given as a rate gets the
    // placeholder 1 until the throughput is known. A short name with `onLog` means one input on a log and another on a
    // queue, so it is stored under the name itself until the kind of source is known.
    const isPeakRate = short?.name === 'peak' && readRate(printTree(tree)) !== undefined;
    const target = short?.onLog === undefined ? current : short.name;
    // A multiple of the throughput, such as `3x`, is also converted to a rate later.
    const factor = readMultiple(current, printTree(tree));
    const result = isPeakRate || factor ? acceptValue(1, printTree(tree)) : readValue(current, declaration, tree);
    if (result.ok) {
      const { value, range } = result;
      // The full path says that the number is a factor, which `peak` does not.
      const written = path === 'workload.peakFactor' ? spellClearly(path, result.written) : result.written;
      const origin = this.#provenance.origin(tree.position);
      const where = this.#provenance.where(tree.position, path);
      this.#deprecations.push(
        ...(declaration.kind === 'ties' ? findDeprecatedTies(tree) : findDeprecations(path, printTree(given))),
      );
      const statement = {
        ...where,
        path: target,
        value,
        ...(range && { range }),
        written,
        origin,
        ...(short && { short }),
        ...(alias !== undefined && { alias }),
        ...(current === 'budgets' && { items: locateBudgets(tree, this.#provenance) }),
        ...(factor && { value: factor, growth: { factor, least: 0 } }),
      };
      this.#store(statement, short?.onLog === undefined ? (short?.path ?? path) : target, tree.position);
      return;
    }
    for (const problem of result.problems) {
      this.#faults.add(problem.position ?? tree.position, () =>
        this.#createFault(path, problem, tree, exampleOf(declaration)),
      );
    }
  }

  /**
   * Stores a value, or reports that its input is set twice. For compatibility, an equal value may be repeated under a
   * deprecated path, or as `source.system: queue` next to `source.kind: queue`.
   */
  #store(statement: Statement, key: string, position: SourcePosition | undefined): void {
    const { path, value, range, short } = statement;
    const earlier = this.#byKey.get(key) ?? this.#byPath.get(path);
    const isEqual = JSON.stringify([earlier?.value, earlier?.range]) === JSON.stringify([value, range]);
    if (earlier === undefined) this.#byPath.set(path, statement);
    else if (!isEqual || this.#byKey.has(key) || (short ?? earlier.short) !== undefined)
      this.#faults.add(position, () => describeRepeat(statement, earlier));
    this.#byKey.set(key, statement);
  }

  #readMetadata(tree: Tree, path: MetadataKey): void {
    const { expected, example, takesList } = metadataFormats[path];
    const items = (takesList && tree.kind === 'list' ? tree.items : [tree]).flatMap((item) => {
      const result = readSingle(item, expected, (given: Scalar) => readText({}, given));
      if (result.ok) return { text: result.value, ...this.#provenance.where(item.position, path) };
      const hint =
        path === 'from' && item.kind === 'empty' ? ". A value that starts with # needs quotes: '#staging'" : '';
      for (const found of result.problems) {
        const problem = { ...found, message: found.message + hint };
        this.#faults.add(item.position, () => this.#createFault(path, problem, item, example));
      }
      return [];
    });
    if (items.length > 0 || (takesList && tree.kind === 'list')) this.#headings.set(path, items);
  }

  #createFault(path: string, problem: ValueProblem, tree: Tree, example: string): Fault {
    const { within = '', position = tree.position, given, message, expected, instead } = problem;
    const suggestion =
      instead === undefined ? problem.suggestion : writeAssignment(instead.path, instead.text, this.#provenance);
    return {
      ...this.#provenance.where(position, `${path}${within}`),
      ...(given !== undefined && { given }),
      message,
      expected,
      example: this.#provenance.example(path, example),
      ...(suggestion !== undefined && { suggestion }),
    };
  }

  #rejectUnknownKey(path: string, keyPosition: SourcePosition | undefined, value: Tree): void {
    this.#faults.add(keyPosition, () => {
      const { section, rest } = splitAtKnownSection(path);
      const key = firstSegment(rest);
      const keys = keysOf(section);
      const where = this.#provenance.where(keyPosition, path);
      if (keys.includes(key) && key !== rest) {
        const input = section === '' ? key : `${section}.${key}`;
        const example =
          printKeyExample(input, value, this.#provenance) ?? printSectionExample(section, keys, this.#provenance);
        return {
          ...where,
          message: `${input} takes a value and has no nested keys`,
          expected: `a value for ${input}`,
          example,
        };
      }
      const similarKeys = this.#isNotProfile && value.kind === 'mapping' ? [] : suggestPaths(path);
      const intended = similarKeys.toSorted(
        (left, right) => Number(acceptsValue(right, value)) - Number(acceptsValue(left, value)),
      );
      // For a typo inside a section of a file, suggest the path in that section instead of a top-level short name.
      const staysNested = section !== '' && this.#provenance.origin(undefined).kind !== 'flag';
      const name = (each: string): string =>
        staysNested && firstSegment(each) === firstSegment(section) ? each : nameKey(each);
      return {
        ...where,
        given: key,
        message: `"${key}" is not a key of ${section === '' ? 'a profile' : section}`,
        expected:
          section === ''
            ? `the name of an input flag of plan, a dotted path, or one of ${keys.join(', ')}`
            : `one of ${keys.join(', ')}`,
        example:
          printKeyExample(intended.map(name)[0], value, this.#provenance) ??
          printSectionExample(section, keys, this.#provenance),
        ...(intended.length > 0 ? { suggestion: intended.map(name).join(' or ') } : this.#suggestFromFlag(where)),
      };
    });
  }
}

/**
 * Whether a file has a section or list whose entries were all deleted or commented out, which counts as not written.
 * `source`, `effect` and `cost` also take a single value, which must not go missing unnoticed, so they count only if a
 * comment shows that they were sections.
 */
function isEmptied(value: Tree, path: string): boolean {
  if (value.kind !== 'empty' || value.position === undefined) return false;
  if (sections.has(path)) return findShortName(path) === undefined || value.hasCommentedKey === true;
  const declaration = inputAt(migratePath(path));
  return declaration !== undefined && isListInput(declaration);
}

/** The current path of a key, and its value with the id of a system in place of an alias. */
function resolveNames(
  key: string,
  tree: Tree,
): { readonly current: string; readonly tree: Tree; readonly alias?: string } {
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') return { current: resolveKey(key), tree };
  const { path, text, ...named } = resolveAssignment({ path: key, text: tree.value });
  return { current: path, tree: { ...tree, value: text }, ...named };
}

/** `ties` lists groups of correlated inputs by path. A leading `-` marks an inverse correlation. */
function findDeprecatedTies(tree: Tree): Deprecation[] {
  if (tree.kind === 'list') return tree.items.flatMap(findDeprecatedTies);
  return findDeprecations(printTree(tree).trim().replace(/^-\s*/, ''));
}

/** Whether a document is clearly not a profile: it is not a mapping, or none of its keys resembles a profile key. */
function isNotProfile(tree: Tree): boolean {
  if (tree.kind !== 'mapping') return tree.kind !== 'empty';
  const known = keysOf('');
  // Fuzzy matching is slow, so only the first keys of a huge file get it.
  return (
    tree.entries.length > 0 &&
    !tree.entries.some(
      ({ key, value }, index) =>
        known.includes(key) ||
        (value.kind === 'scalar' && isProfileKey(key)) ||
        (index < MAX_FAULTS && resemblesKey(key, value.kind === 'mapping')),
    )
  );
}

const describeNonProfile = (tree: Tree): string =>
  tree.kind === 'mapping' ? 'contains no profile keys' : `is ${describeNodeKind(tree)}, not a profile`;

function printKeyExample(intended: string | undefined, value: Tree, provenance: Provenance): string | undefined {
  const declaration = intended === undefined ? undefined : inputAt(resolveKey(intended));
  if (intended === undefined || declaration === undefined) return undefined;
  const result = readValue(resolveKey(intended), declaration, value);
  const text = result.ok ? result.written : exampleOf(declaration);
  return provenance.origin(undefined).kind === 'flag'
    ? provenance.example(intended, text)
    : printNested(intended, text);
}

function printSectionExample(section: string, keys: readonly string[], provenance: Provenance): string {
  for (const key of section === '' ? [] : keys) {
    const path = `${section}.${key}`;
    const declaration = inputAt(path);
    if (declaration !== undefined) return writeAssignment(path, exampleOf(declaration), provenance);
  }
  return writeAssignment('throughput', '2000 msg/s', provenance);
}

/** Prints an example that sets the input at `path`: as a flag if the error is in a flag, and otherwise as YAML. */
function writeAssignment(path: string, text: string, provenance: Provenance): string {
  return provenance.origin(undefined).kind === 'flag'
    ? writeArguments(resolveKey(path), text)
    : printNested(path, text);
}

/** Prints a value as nested YAML on one line: `workload: {throughput: 2000 msg/s}`. */
function printNested(path: string, text: string): string {
  const segments = path.split('.');
  return `${segments.join(': {')}: ${text}${'}'.repeat(segments.length - 1)}`;
}
