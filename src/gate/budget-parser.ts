import type { Origin, Profile, ResolvedInput } from '../model/inputs.ts';
import { FaultList } from '../profile/fault-list.ts';
import { type Fault, InputError, type ProfileText } from '../profile/index.ts';
import type { SourcePosition, Tree } from '../profile/tree.ts';
import { fileProvenance, presetProvenance, type ValueLocation, locationOf } from '../profile/provenance.ts';
import { readStatements } from '../profile/statements.ts';
import { type Expectation, readYaml } from '../profile/yaml-tree.ts';
import { type Budget, createBudgetReader, type BudgetStatement } from './budget.ts';
import type { BudgetProblem } from './problem.ts';

/** An unparsed budget, with the location to show in an error message. */
interface LocatedStatement extends BudgetStatement, ValueLocation {}

/** Parses the budgets from flags, budget files and profiles. Caches the results, so equal budgets are parsed once. */
export class BudgetParser {
  readonly #parse = createBudgetReader();

  /**
   * Parses a profile's budgets. Each gets the position of the whole `budgets` list as its origin.
   * @param text The profile's source, which is parsed again only to find the line of an invalid budget.
   * @throws InputError listing every invalid budget.
   */
  parseProfile(profile: Profile, text: ProfileText | undefined): readonly Budget[] {
    try {
      return this.parseStatements(listProfileStatements(profile.inputs.get('budgets'), []));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return this.parseProfileWithLines(profile, text);
    }
  }

  /** Like `parseProfile`, but gives each budget its own line as its origin, at the cost of parsing the YAML again. */
  parseProfileWithLines(profile: Profile, text: ProfileText | undefined): readonly Budget[] {
    const input = profile.inputs.get('budgets');
    const origin = input?.origin;
    const isInProfileText = origin?.kind === 'file' && origin.file === text?.name;
    return this.parseStatements(
      listProfileStatements(input, isInProfileText && text !== undefined ? findBudgetPositions(text) : []),
    );
  }

  /** @throws InputError listing every invalid budget. */
  parseStatements(statements: readonly LocatedStatement[]): readonly Budget[] {
    const faults: Fault[] = [];
    const budgets = statements.flatMap((budget) => {
      const result = this.#parse(budget);
      if (result.ok) return result.budgets;
      faults.push(toFault(budget, result.problem));
      return [];
    });
    if (faults.length > 0) throw new InputError(faults);
    return budgets;
  }
}

function listProfileStatements(
  input: ResolvedInput | undefined,
  positions: readonly (SourcePosition | undefined)[],
): LocatedStatement[] {
  if (input === undefined || typeof input.value !== 'object') return [];
  const records = input.value.filter((item) => typeof item === 'object');
  return records.map((record, index): LocatedStatement => {
    const origin = withPosition(input.origin, positions[index]);
    return { ...toStatement(record, origin), ...locateBudget(origin, index, records.length) };
  });
}

function toFault(budget: LocatedStatement, { message, ...hints }: BudgetProblem): Fault {
  return { ...locationOf(budget), given: budget.expression, message, ...hints };
}

function toStatement(record: object, origin: Origin): BudgetStatement {
  const fields = new Map<string, unknown>(Object.entries(record));
  const readString = (key: string): string | undefined => {
    const value = fields.get(key);
    return typeof value === 'string' ? value : undefined;
  };
  const [level, message, baseline, floor] = ['level', 'message', 'baseline', 'floor'].map(readString);
  return {
    expression: readString('expression') ?? '',
    ...(level === undefined ? {} : { level }),
    ...(message === undefined ? {} : { message }),
    ...(baseline === undefined ? {} : { baseline }),
    ...(floor === undefined ? {} : { floor }),
    origin,
  };
}

/**
 * Extracts the unparsed budgets from a budget file. The file is either a YAML list of budgets or a mapping with the key
 * `budgets`, so a profile is valid too.
 */
export function extractBudgetStatements(text: ProfileText): LocatedStatement[] {
  const provenance = fileProvenance(text.name);
  const faults = new FaultList();
  const tree = readYaml(text.text, provenance, faults, budgetFileFormat);
  const list = tree && isUnrelatedFile(tree) ? undefined : tree && findBudgetList(tree);
  const statements = list?.kind === 'empty' ? undefined : list && readStatements(list, 'budgets', provenance, faults);
  const value = statements?.byPath.get('budgets')?.value;
  const errors = faults.inOrder();
  if (tree !== undefined && list === undefined) errors.push(createNoBudgetsFault(text.name));
  if (errors.length > 0) throw new InputError(errors);
  const records = typeof value === 'object' ? value.filter((item) => typeof item === 'object') : [];
  const positions = list?.kind === 'list' ? list.items.map(({ position }) => position) : [];
  return records.map((record, index): LocatedStatement => {
    const origin = provenance.origin(positions[index]);
    return { ...toStatement(record, origin), ...locateBudget(origin, index, records.length) };
  });
}

/**
 * Whether the YAML is clearly not a budget file: a scalar, or a list in which nothing resembles a budget. Such a file
 * was probably passed by mistake and may hold secrets, so its contents must not be quoted in errors.
 */
const isUnrelatedFile = (tree: Tree): boolean =>
  tree.kind === 'list' ? tree.items.length > 0 && !tree.items.some(resemblesBudget) : tree.kind !== 'mapping';

const resemblesBudget = (tree: Tree): boolean =>
  tree.kind === 'scalar'
    ? /[<>≤≥]|[=!]= /.test(String(tree.value))
    : tree.kind === 'mapping' && tree.entries.some(({ key }) => key === 'expression' || key === 'baseline');

const budgetFileFormat: Expectation = {
  expected: 'a list of budgets, at the top level or under the key "budgets"',
  example: '- size <= 50 GB',
};

const createNoBudgetsFault = (name: string): Fault => ({ place: name, message: 'has no budgets', ...budgetFileFormat });

const findBudgetList = (tree: Tree): Tree | undefined =>
  tree.kind === 'mapping' ? tree.entries.find(({ key }) => key === 'budgets')?.value : tree;

/**
 * The position of each budget in a profile's source. Empty if the YAML is invalid, which the profile loader reports.
 */
function findBudgetPositions({ name, text }: ProfileText): (SourcePosition | undefined)[] {
  const tree = readYaml(text, fileProvenance(name), new FaultList());
  const list = tree && findBudgetList(tree);
  return list?.kind === 'list' ? list.items.map(({ position }) => position) : [];
}

function withPosition(origin: Origin, position: SourcePosition | undefined): Origin {
  return origin.kind === 'file' && position !== undefined ? { ...origin, ...position } : origin;
}

/** The location of one of `count` budgets, for an error message. List items are numbered from 1. */
function locateBudget(origin: Origin, index: number, count: number): ValueLocation {
  const item = count === 1 ? 'budgets' : `budgets[${index + 1}]`;
  switch (origin.kind) {
    case 'file':
      return fileProvenance(origin.file).where(origin, item);
    case 'preset':
      return presetProvenance(origin.preset).where({ line: origin.line, column: 1 }, item);
    case 'flag':
      return { place: origin.flag };
    default:
      return { place: item };
  }
}
