import type { Profile, ResolvedInput } from '../model/inputs.ts';
import { listBudgets } from '../profile/budgets.ts';
import { FaultList } from '../profile/fault-list.ts';
import { type Fault, InputError, type ProfileText } from '../profile/index.ts';
import type { Tree } from '../profile/tree.ts';
import { fileProvenance, type ValueLocation, locationOf } from '../profile/provenance.ts';
import { readStatements } from '../profile/statements.ts';
import { type Expectation, readYaml } from '../profile/yaml-tree.ts';
import { type Budget, createBudgetReader, type BudgetStatement } from './budget.ts';
import type { BudgetProblem } from './problem.ts';

/** An unparsed budget, with the location to show in an error message. */
interface LocatedStatement extends BudgetStatement, ValueLocation {}

/** Parses the budgets from flags, budget files and profiles. Caches the results, so equal budgets are parsed once. */
export class BudgetParser {
  readonly #parse = createBudgetReader();

  /** @throws InputError listing every invalid budget. */
  parseProfile(profile: Profile): readonly Budget[] {
    return this.parseStatements(listStatements(profile.inputs.get('budgets')));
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

const listStatements = (input: ResolvedInput | undefined): LocatedStatement[] =>
  listBudgets(input).map(({ record, source }) => ({ expression: '', ...record, ...source }));

function toFault(budget: LocatedStatement, { message, ...hints }: BudgetProblem): Fault {
  return { ...locationOf(budget), given: budget.expression, message, ...hints };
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
  const errors = faults.inOrder();
  if (tree !== undefined && list === undefined) errors.push(createNoBudgetsFault(text.name));
  if (errors.length > 0) throw new InputError(errors);
  return listStatements(statements?.byPath.get('budgets'));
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
