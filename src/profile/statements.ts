import { inputAt, type InputDeclaration, inputs } from '../model/inputs.ts';
import type { Fault } from '../errors/input-error.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { type FaultList, MOST_KEPT } from './fault-list.ts';
import { firstWord, type Heading, isHeading, isProfileKey, keysOf, sections, splitAtKnownSection } from './keys.ts';
import { type Entry, type Scalar, shapeName, type SourcePosition, type Tree, written } from './tree.ts';
import type { Provenance, Where } from './provenance.ts';
import { accepted, readSingle, readText, type ValueProblem } from './single-value.ts';
import { acceptsValue, exampleOf, expectedOf, readValue } from './value.ts';
import { type Deprecation, findDeprecations, migratePath } from './migration.ts';
import { resemblesKey, suggestPaths } from './suggestions.ts';
import { findShortName, resolveKey, type ShortName } from './short-names.ts';
import { describeRepeat, resolveAssignment } from './short-values.ts';
import { nameKey, writeArguments } from './input-names.ts';
import { readRate } from './peak-rate.ts';
import { readMultiple } from './preset-capacities.ts';
import type { Statement } from './statement.ts';

/** A heading of a profile (name, description, extends, from), or one item of it, as it was written. */
export interface ProfileHeading extends Where {
  readonly text: string;
}

/** All that one text, flag or program says. */
export interface Statements {
  readonly byPath: ReadonlyMap<string, Statement>;
  readonly headings: ReadonlyMap<string, readonly ProfileHeading[]>;
  readonly deprecations: readonly Deprecation[];
}

/** Reads what a tree says at a path, and tells `faults` what is wrong; the whole of a profile is the path ''. */
export function readStatements(tree: Tree, path: string, provenance: Provenance, faults: FaultList): Statements {
  const reader = new StatementReader(provenance, faults);
  reader.read(tree, path);
  return reader.statements();
}

const headingForms: Readonly<Record<Heading, { expected: string; example: string; takesList?: true }>> = {
  name: { expected: 'a name', example: 'payments-ledger' },
  description: { expected: 'a sentence', example: 'payments-ledger' },
  extends: { expected: 'a preset or a file', example: 'payments-ledger', takesList: true },
  from: { expected: 'a file, directory or glob', example: '../infra#orders', takesList: true },
};

class StatementReader {
  readonly #provenance: Provenance;
  readonly #byPath = new Map<string, Statement>();
  /** By the path of their key, which a value such as `source: queue` does not change. */
  readonly #byKey = new Map<string, Statement>();
  readonly #headings = new Map<string, readonly ProfileHeading[]>();
  readonly #deprecations: Deprecation[] = [];
  readonly #faults: FaultList;
  #knowsNothing = false;

  constructor(provenance: Provenance, faults: FaultList) {
    this.#provenance = provenance;
    this.#faults = faults;
  }

  statements(): Statements {
    return { byPath: this.#byPath, headings: this.#headings, deprecations: this.#deprecations };
  }

  read(tree: Tree, path: string, keyPosition: SourcePosition | undefined = tree.position): void {
    const declaration = inputAt(migratePath(path));
    // `source`, `effect` and `cost` are also sections.
    const short =
      sections.has(path) && (tree.kind === 'mapping' || tree.kind === 'list') ? undefined : findShortName(path);
    if (short !== undefined) this.#short(tree, path, short);
    else if (declaration !== undefined) this.#value(tree, path, declaration);
    else if (isHeading(path)) this.#heading(tree, path);
    else if (path.endsWith('.key') && sections.has(path) && tree.kind === 'list') this.read(tree, `${path}.columns`);
    else if (path === '' || sections.has(path)) this.#section(tree, path);
    else this.#unknown(path, keyPosition, tree);
  }

  #section(tree: Tree, path: string): void {
    if (path === '') this.#knowsNothing = knowsNothingOf(tree);
    // One key may be a mistake in a profile that has just been begun, and is named.
    const isForeign = path === '' && this.#knowsNothing && tree.kind === 'mapping' && tree.entries.length > 1;
    if (tree.kind === 'mapping' && !isForeign) {
      for (const entry of tree.entries) this.#entry(entry, path);
      return;
    }
    const keys = keysOf(path);
    const where = this.#provenance.where(tree.position, path);
    this.#faults.add(tree.position, () => ({
      ...where,
      // A file that is no profile was named by mistake, and may hold what nobody should see in a log.
      ...(tree.kind !== 'empty' && path !== '' && { given: written(tree) }),
      message: path === '' ? notAProfile(tree) : `must be a mapping, but found ${shapeName(tree)}`,
      expected: `a mapping with the keys ${keys.join(', ')}`,
      example: exampleIn(path, keys, this.#provenance),
      ...this.#asConfiguration(where),
    }));
  }

  /** Another file in YAML is most likely the configuration of the service, named where a profile belongs. */
  #asConfiguration({ position }: Where): Pick<Fault, 'suggestion'> {
    return this.#knowsNothing && position !== undefined
      ? { suggestion: `--from ${quoteForShell(position.file)}, which reads the configuration of a service` }
      : {};
  }

  #entry({ key, keyPosition, value }: Entry, section: string): void {
    const path = section === '' ? key : `${section}.${key}`;
    const isWholePath = section === '' && inputAt(migratePath(key)) !== undefined;
    if (key.includes('.') && !isWholePath) this.#flat(path, key, keyPosition, value);
    else if (key === '') this.#unknown(path, keyPosition, value);
    else this.read(value, path, keyPosition);
  }

  #flat(path: string, key: string, keyPosition: SourcePosition | undefined, value: Tree): void {
    if (inputAt(migratePath(path)) === undefined && !sections.has(path)) return this.#unknown(path, keyPosition, value);
    this.#faults.add(keyPosition, () => ({
      ...this.#provenance.where(keyPosition, path),
      given: key,
      message: `dotted key "${key}" is not the full path of an input`,
      expected: 'nested keys, or a full path at the top level',
      example: nested(path, written(value)),
    }));
  }

  /** In the configuration of another tool, a URL or a mapping under such a key can hold a password, so neither is quoted. */
  #short(tree: Tree, key: string, short: ShortName): void {
    const declaration = inputs[short.path];
    const isUrl = written(tree).includes('://');
    if (tree.kind !== 'mapping' && tree.kind !== 'list' && !isUrl) return this.#value(tree, key, declaration, short);
    const wanted = /\.(?:system|store)$/.test(short.path) ? 'the name of a system' : expectedOf(declaration);
    this.#faults.add(tree.position, () => ({
      ...this.#provenance.where(tree.position, key),
      message: `takes ${wanted} here, not ${tree.kind === 'scalar' ? 'a URL' : shapeName(tree)}`,
      example: this.#provenance.example(key, exampleOf(declaration)),
    }));
  }

  /** Errors name the key as the user wrote it; the value is stored under its current path. */
  #value(given: Tree, path: string, declared: InputDeclaration, short?: ShortName): void {
    const { current, tree, alias } = resolveNames(path, given);
    const declaration = inputAt(current) ?? declared;
    // `settleShortNames` converts a peak rate, and moves a value that waits under its short name.
    const isPeakRate = short?.name === 'peak' && readRate(written(tree)) !== undefined;
    const target = short?.onLog === undefined ? current : short.name;
    // `settleCapacities` converts a multiple.
    const factor = readMultiple(current, written(tree));
    const reading = isPeakRate || factor ? accepted(1, written(tree)) : readValue(current, declaration, tree);
    if (reading.ok) {
      const { value, range } = reading;
      // In a profile of 0.4.0, at-least-once can stand for a provider's key. Its synonyms never do.
      const isNone = current === 'design' && value === 'at-least-once' && written(given).trim() !== value;
      const text = isNone ? 'none' : reading.written;
      const origin = this.#provenance.origin(tree.position);
      const where = this.#provenance.where(tree.position, path);
      this.#deprecations.push(
        ...(declaration.kind === 'ties' ? findDeprecatedTies(tree) : findDeprecations(path, written(given))),
      );
      const statement = {
        ...where,
        path: target,
        value,
        ...(range && { range }),
        written: text,
        origin,
        ...(short && { short }),
        ...(alias !== undefined && { alias }),
        ...(factor && { value: factor, growth: { factor, least: 0 } }),
      };
      this.#store(statement, short?.onLog === undefined ? (short?.path ?? path) : target, tree.position);
      return;
    }
    for (const problem of reading.problems) {
      this.#faults.add(problem.position ?? tree.position, () =>
        this.#fault(path, problem, tree, exampleOf(declaration)),
      );
    }
  }

  /** Released profiles may repeat a value under its old key, or as `source.system: queue`. Any other repeat is an error. */
  #store(statement: Statement, key: string, position: SourcePosition | undefined): void {
    const { path, value, range, short } = statement;
    const earlier = this.#byKey.get(key) ?? this.#byPath.get(path);
    const isEqual = JSON.stringify([earlier?.value, earlier?.range]) === JSON.stringify([value, range]);
    if (earlier === undefined) this.#byPath.set(path, statement);
    else if (!isEqual || this.#byKey.has(key) || (short ?? earlier.short) !== undefined)
      this.#faults.add(position, () => describeRepeat(statement, earlier));
    this.#byKey.set(key, statement);
  }

  #heading(tree: Tree, path: Heading): void {
    const { expected, example, takesList } = headingForms[path];
    const items = (takesList && tree.kind === 'list' ? tree.items : [tree]).flatMap((item) => {
      const reading = readSingle(item, expected, (given: Scalar) => readText({}, given));
      if (reading.ok) return { text: reading.value, ...this.#provenance.where(item.position, path) };
      const hint =
        path === 'from' && item.kind === 'empty' ? ". A value that starts with # needs quotes: '#staging'" : '';
      for (const found of reading.problems) {
        const problem = { ...found, message: found.message + hint };
        // A URL under `from` can hold a password.
        const { given = '', ...unquoted } = problem;
        this.#faults.add(item.position, () =>
          this.#fault(path, given.includes('://') ? unquoted : problem, item, example),
        );
      }
      return [];
    });
    if (items.length > 0 || (takesList && tree.kind === 'list')) this.#headings.set(path, items);
  }

  #fault(path: string, problem: ValueProblem, tree: Tree, example: string): Fault {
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

  #unknown(path: string, keyPosition: SourcePosition | undefined, value: Tree): void {
    this.#faults.add(keyPosition, () => {
      const { section, rest } = splitAtKnownSection(path);
      const key = firstWord(rest);
      const keys = keysOf(section);
      const where = this.#provenance.where(keyPosition, path);
      if (keys.includes(key) && key !== rest) {
        const input = section === '' ? key : `${section}.${key}`;
        const example = exampleFor(input, value, this.#provenance) ?? exampleIn(section, keys, this.#provenance);
        return {
          ...where,
          message: `${input} takes a value and has no nested keys`,
          expected: `a value for ${input}`,
          example,
        };
      }
      const near = this.#knowsNothing && value.kind === 'mapping' ? [] : suggestPaths(path);
      const meant = near.toSorted(
        (left, right) => Number(acceptsValue(right, value)) - Number(acceptsValue(left, value)),
      );
      // A mistake within a section of a file is corrected in that section.
      const staysNested = section !== '' && this.#provenance.origin(undefined).kind !== 'flag';
      const name = (each: string): string =>
        staysNested && firstWord(each) === firstWord(section) ? each : nameKey(each);
      return {
        ...where,
        given: key,
        message: `"${key}" is not a key of ${section === '' ? 'a profile' : section}`,
        expected:
          section === ''
            ? `the name of an input flag of plan, a dotted path, or one of ${keys.join(', ')}`
            : `one of ${keys.join(', ')}`,
        example: exampleFor(meant.map(name)[0], value, this.#provenance) ?? exampleIn(section, keys, this.#provenance),
        ...(meant.length > 0 ? { suggestion: meant.map(name).join(' or ') } : this.#asConfiguration(where)),
      };
    });
  }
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

function findDeprecatedTies(tree: Tree): Deprecation[] {
  if (tree.kind === 'list') return tree.items.flatMap(findDeprecatedTies);
  return findDeprecations(written(tree).trim().replace(/^-\s*/, ''));
}

/** Whether a text has nothing of a profile: another shape, or keys of which none is known or nearly so. */
function knowsNothingOf(tree: Tree): boolean {
  if (tree.kind !== 'mapping') return tree.kind !== 'empty';
  const known = keysOf('');
  // Fuzzy matching is slow, so only the first keys of a huge file get it.
  return (
    tree.entries.length > 0 &&
    !tree.entries.some(
      ({ key, value }, index) =>
        known.includes(key) ||
        (value.kind === 'scalar' && isProfileKey(key)) ||
        (index < MOST_KEPT && resemblesKey(key, value.kind === 'mapping')),
    )
  );
}

const notAProfile = (tree: Tree): string =>
  tree.kind === 'mapping' ? 'contains no profile keys' : `is ${shapeName(tree)}, not a profile`;

function exampleFor(meant: string | undefined, value: Tree, provenance: Provenance): string | undefined {
  const declaration = meant === undefined ? undefined : inputAt(resolveKey(meant));
  if (meant === undefined || declaration === undefined) return undefined;
  const reading = readValue(resolveKey(meant), declaration, value);
  const text = reading.ok ? reading.written : exampleOf(declaration);
  return provenance.origin(undefined).kind === 'flag' ? provenance.example(meant, text) : nested(meant, text);
}

function exampleIn(section: string, keys: readonly string[], provenance: Provenance): string {
  for (const key of section === '' ? [] : keys) {
    const path = `${section}.${key}`;
    const declaration = inputAt(path);
    if (declaration !== undefined) return writeAssignment(path, exampleOf(declaration), provenance);
  }
  return writeAssignment('throughput', '2000 msg/s', provenance);
}

/** Sets another input than the one at this place, in the syntax of the place. */
function writeAssignment(path: string, text: string, provenance: Provenance): string {
  return provenance.origin(undefined).kind === 'flag' ? writeArguments(resolveKey(path), text) : nested(path, text);
}

/** A value under its sections, in one line: `workload: {throughput: 2000 msg/s}`. */
function nested(path: string, text: string): string {
  const words = path.split('.');
  return `${words.join(': {')}: ${text}${'}'.repeat(words.length - 1)}`;
}
