import type { Origin, Profile, ResolvedInput } from '../model/inputs.ts';
import { FaultList } from '../profile/fault-list.ts';
import { type Fault, InputError, type ProfileText } from '../profile/index.ts';
import type { SourcePosition, Tree } from '../profile/tree.ts';
import { inFile, inPreset, type Where, whereOf } from '../profile/provenance.ts';
import { readStatements } from '../profile/statements.ts';
import { type Expectation, readYaml } from '../profile/yaml-tree.ts';
import { type Budget, budgetReader, type BudgetStatement } from './budget.ts';
import type { BudgetProblem } from './problem.ts';

/** A budget as it was written, and how a message names its place. */
interface PlacedStatement extends BudgetStatement, Where {}

/** Reads budgets of flags, of a file of budgets and of profiles, each text once. */
export class BudgetBook {
  readonly #read = budgetReader();

  /**
   * The budgets that stand in a profile, each where the list begins.
   * @param text The profile's own text, for the lines of faults.
   * @throws InputError with the faults of all of them.
   */
  ofProfile(profile: Profile, text: ProfileText | undefined): readonly Budget[] {
    try {
      return this.ofStatements(profileStatements(profile.inputs.get('budgets'), []));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return this.ofProfileByLine(profile, text);
    }
  }

  /** The same, each on its own line, which costs another reading of the text. */
  ofProfileByLine(profile: Profile, text: ProfileText | undefined): readonly Budget[] {
    const input = profile.inputs.get('budgets');
    const origin = input?.origin;
    const isOwn = origin?.kind === 'file' && origin.file === text?.name;
    return this.ofStatements(profileStatements(input, isOwn && text !== undefined ? positionsIn(text) : []));
  }

  /** The inherited budgets that the profile replaced. They are not enforced, so an invalid one is no error. */
  listReplaced({ replacedBudgets = [] }: Profile): readonly Budget[] {
    return replacedBudgets
      .flatMap((input) => profileStatements(input, []))
      .map((written) => this.#read(written))
      .flatMap((reading) => (reading.ok ? reading.budgets : []));
  }

  ofStatements(statements: readonly PlacedStatement[]): readonly Budget[] {
    const faults: Fault[] = [];
    const budgets = statements.flatMap((written) => {
      const reading = this.#read(written);
      if (reading.ok) return reading.budgets;
      faults.push(faultOf(written, reading.problem));
      return [];
    });
    if (faults.length > 0) throw new InputError(faults);
    return budgets;
  }
}

function profileStatements(
  input: ResolvedInput | undefined,
  positions: readonly (SourcePosition | undefined)[],
): PlacedStatement[] {
  if (input === undefined || typeof input.value !== 'object') return [];
  const records = input.value.filter((item) => typeof item === 'object');
  return records.map((record, index): PlacedStatement => {
    const own = atPosition(input.origin, positions[index]);
    return { ...statement(record, own), ...whereIs(own, index, records.length) };
  });
}

function faultOf(written: PlacedStatement, { message, ...parts }: BudgetProblem): Fault {
  return { ...whereOf(written), given: written.expression, message, ...parts };
}

function statement(record: object, origin: Origin): BudgetStatement {
  const fields = new Map<string, unknown>(Object.entries(record));
  const word = (key: string): string | undefined => {
    const value = fields.get(key);
    return typeof value === 'string' ? value : undefined;
  };
  const [level, message, baseline, floor] = ['level', 'message', 'baseline', 'floor'].map(word);
  return {
    expression: word('expression') ?? '',
    ...(level === undefined ? {} : { level }),
    ...(message === undefined ? {} : { message }),
    ...(baseline === undefined ? {} : { baseline }),
    ...(floor === undefined ? {} : { floor }),
    origin,
  };
}

/** A file of budgets is a list of them, or a mapping with a key `budgets`, which a profile is as well. */
export function fileStatements(text: ProfileText): PlacedStatement[] {
  const provenance = inFile(text.name);
  const faults = new FaultList();
  const tree = readYaml(text.text, provenance, faults, budgetFile);
  const list = tree && isForeign(tree) ? undefined : tree && budgetList(tree);
  const read = list && readStatements(list, 'budgets', provenance, faults);
  const value = read?.byPath.get('budgets')?.value;
  const found = faults.inOrder();
  if (tree !== undefined && list === undefined) found.push(noBudgets(text.name));
  if (found.length > 0) throw new InputError(found);
  const records = typeof value === 'object' ? value.filter((item) => typeof item === 'object') : [];
  const positions = list?.kind === 'list' ? list.items.map(({ position }) => position) : [];
  return records.map((record, index): PlacedStatement => {
    const origin = provenance.origin(positions[index]);
    return { ...statement(record, origin), ...whereIs(origin, index, records.length) };
  });
}

/** A list of something else, or no list at all: named by mistake, it may hold what nobody should see in a log. */
const isForeign = (tree: Tree): boolean =>
  tree.kind === 'list' ? tree.items.length > 0 && !tree.items.some(isBudget) : tree.kind !== 'mapping';

const isBudget = (tree: Tree): boolean =>
  tree.kind === 'scalar'
    ? /[<>≤≥]|[=!]= /.test(String(tree.value))
    : tree.kind === 'mapping' && tree.entries.some(({ key }) => key === 'expression' || key === 'baseline');

const budgetFile: Expectation = {
  expected: 'a list of budgets, at the top level or under the key "budgets"',
  example: '- size <= 50 GB',
};

const noBudgets = (name: string): Fault => ({ place: name, message: 'has no budgets', ...budgetFile });

const budgetList = (tree: Tree): Tree | undefined =>
  tree.kind === 'mapping' ? tree.entries.find(({ key }) => key === 'budgets')?.value : tree;

/** Where each budget of a profile stands; nothing when the text does not read, which is reported elsewhere. */
function positionsIn({ name, text }: ProfileText): (SourcePosition | undefined)[] {
  const tree = readYaml(text, inFile(name), new FaultList());
  const list = tree && budgetList(tree);
  return list?.kind === 'list' ? list.items.map(({ position }) => position) : [];
}

function atPosition(origin: Origin, position: SourcePosition | undefined): Origin {
  return origin.kind === 'file' && position !== undefined ? { ...origin, ...position } : origin;
}

function whereIs(origin: Origin, index: number, count: number): Where {
  const item = count === 1 ? 'budgets' : `budgets[${index + 1}]`;
  switch (origin.kind) {
    case 'file':
      return inFile(origin.file).where(origin, item);
    case 'preset':
      return inPreset(origin.preset).where({ line: origin.line, column: 1 }, item);
    case 'flag':
      return { place: origin.flag };
    default:
      return { place: item };
  }
}
