import type { CorrectedPlan, Cure, Finding, Outcome, Plan } from '../../model/index.ts';
import type { Amount, Cell, Section, TableColumn, Text } from '../content.ts';
import { paragraph, present, sentenceCase, tableOf, templateText } from '../template.ts';
import { printCost } from './cost.ts';

/** One line about the problem that a report opens with. */
export interface ProblemLine {
  readonly label: 'Failure' | 'Warning' | 'Fix' | 'Result';
  readonly text: Text;
}

/** The worst finding, unless it is a note or only asks for an input. */
export function findProblem({ findings: [first] }: Plan): Finding | undefined {
  const isProblem = first?.level === 'failure' || first?.basis === 'stated' || first?.fix !== undefined;
  return isProblem ? first : undefined;
}

function describeResult({ case: kind, before, after }: NonNullable<Cure['duplicates']>): Text {
  const count = (value: number): Amount => ({ value, unit: 'msg/day', bare: true });
  return [
    `Duplicates per day from this cause${kind === 'worst' ? ', in the worst case,' : ''} fall from `,
    before === undefined ? 'an unbounded number' : count(before),
    ' to ',
    count(after),
    '.',
  ];
}

/** The worst problem, its fix and the result. Empty if there is none. */
export function describeProblem(plan: Plan): readonly ProblemLine[] {
  const problem = findProblem(plan);
  if (problem === undefined) return [];
  const { rule, level, message, advice, fix } = problem;
  // The result gives the count, which the message of a cure would repeat.
  const cause = fix?.rules[0] === rule ? fix.cause : message;
  return present<ProblemLine>([
    {
      label: level === 'failure' ? 'Failure' : 'Warning',
      text: [templateText(cause, plan), ' (', { code: rule }, ')'].flat(),
    },
    { label: 'Fix', text: templateText(advice, plan) },
    fix?.duplicates && { label: 'Result', text: describeResult(fix.duplicates) },
  ]);
}

/** A difference of less than 1% may not show in three digits. */
const differs = (one = 0, other = 0): boolean => Math.abs(one - other) > 0.01 * Math.max(one, other);

/** The corrected plan, if the fixes change the design, its size or its price. */
function findResized({ corrected }: Plan): CorrectedPlan | undefined {
  if (corrected === undefined) return undefined;
  const { before, after } = corrected;
  const changesPrice =
    differs(before.monthly, after.monthly) && printCost(before.monthly ?? null) !== printCost(after.monthly ?? null);
  return before.key !== after.key || differs(before.bytes, after.bytes) || changesPrice ? corrected : undefined;
}

/** The plan as stated next to the plan with its fixes. */
export function correctedSection(plan: Plan): Section | undefined {
  const corrected = findResized(plan);
  if (corrected === undefined) return undefined;
  const isPriced = plan.cost !== undefined;
  const row = (label: string, { name, bytes, monthly }: Outcome): Cell[] => [
    corrected.before.key === corrected.after.key ? label : `${label}: ${name}`,
    bytes === undefined ? '–' : { value: bytes, unit: 'B' },
    ...(isPriced ? [printCost(monthly ?? null)] : []),
  ];
  const heads = ['peak size', ...(isPriced ? ['per month'] : [])].map((head): TableColumn => ({
    head,
    align: 'right',
  }));
  const table = tableOf(
    [{ head: '', align: 'left', prose: true }, ...heads],
    [row('→ corrected', corrected.after), row('as stated', corrected.before)],
  );
  const changes = [...new Set(corrected.changes.map(({ text }) => text))].join(', and ');
  const rest = corrected.failures.length === 0 ? '' : ` Still failing: ${corrected.failures.join(', ')}.`;
  return {
    title: 'Correction',
    blocks: present([
      table,
      paragraph(`${sentenceCase(changes)}.${rest} The metrics, budgets and ddl use the stated values.`),
    ]),
  };
}

export function problemSection(plan: Plan): Section | undefined {
  const blocks = describeProblem(plan).map(({ label, text }) => paragraph([{ strong: `${label}: ` }, text].flat()));
  return blocks.length === 0
    ? undefined
    : { title: 'Worst problem', blocks: [...blocks, ...(correctedSection(plan)?.blocks ?? [])] };
}
