/** An error in the text of a budget, as the parts of an error message. */
export interface BudgetProblem {
  /** The problem: `unknown metric "inbox.byts"`. */
  readonly message: string;
  readonly expected: string;
  readonly example: string;
  readonly suggestion?: string;
}

/** Aborts the parsing of an expression. `readBudget` and `readConstraint` catch it and return its `problem`. */
export class BudgetParseError extends Error {
  override readonly name = 'BudgetRefusal';
  readonly problem: BudgetProblem;

  constructor(problem: BudgetProblem) {
    super(problem.message);
    this.problem = problem;
  }
}

const expectedFormat = 'a comparison of metrics and quantities';
const example = 'size <= 50 GB';

/** Rejects an expression by throwing. `expected` and `example` default to a general description of a budget. */
export function rejectExpression(message: string, parts: Partial<Omit<BudgetProblem, 'message'>> = {}): never {
  throw new BudgetParseError({ message, expected: expectedFormat, example, ...parts });
}
