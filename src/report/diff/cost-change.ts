import { chooseComparedMetric, type InputChange, type PlanDiff } from '../../model/index.ts';
import { printMoney } from '../../units/money.ts';
import { printCost } from '../sections/cost.ts';
import { inputText } from '../template.ts';

const mostCauses = 3;

/** The change in cost with its causes, such as `+$412 per month (window 1 d → 7 d)`; undefined if neither side is priced. */
export function describeCostChange({ base, head, inputs }: PlanDiff): string | undefined {
  const metric = chooseComparedMetric([base, head]);
  const sides = [base, head].map(({ profile, figures }) => ({
    isPriced: profile.inputs.has('cost.service'),
    monthly: figures.get(metric)?.value,
  }));
  if (!sides.some(({ isPriced }) => isPriced)) return undefined;
  const [before, after] = sides.map(({ monthly }) => monthly);
  if (before === undefined || after === undefined) {
    const amounts = sides.map(({ isPriced, monthly }) => (isPriced ? printCost(monthly ?? null) : 'not priced'));
    return `Cost per month: ${amounts.join(' → ')}${listCauses(inputs)}`;
  }
  const change = after - before;
  if (Math.abs(change) < 0.005) return `Cost unchanged at ${printMoney(after)} per month`;
  return `${change > 0 ? '+' : ''}${printMoney(change)} per month${listCauses(inputs)}`;
}

function listCauses(changes: readonly InputChange[]): string {
  const inputs = changes.filter(({ isEdit }) => isEdit);
  const causes = inputs.slice(0, mostCauses).map(({ path, base, head }) => {
    const values = [base, head].map((input) => (input === undefined ? 'not set' : inputText(input)));
    return `${path.replace(/^(?:inbox|workload|cost)\./, '')} ${values.join(' → ')}`;
  });
  if (inputs.length > mostCauses) causes.push(`${inputs.length - mostCauses} more`);
  return causes.length === 0 ? '' : ` (${causes.join(', ')})`;
}
