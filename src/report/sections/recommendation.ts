import { describeEvidence, inputAt } from '../../model/inputs.ts';
import type { Condition, DesignReview, DesignVerdict, FlipPoint, Plan, QueueAlternative } from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import { listOpenLimits } from '../answer/safe-if.ts';
import type { Block, ListItem, Section, Text } from '../content.ts';
import { inputText, labelColumns, labelledRow, listOf, paragraph, tableOf, templateText } from '../template.ts';

/** The answer: one design and its parts, why, under which conditions, and when another one would win. */
export function recommendationSection(plan: Plan): Section {
  const { headline, price, reasons, decidedBy, conditions, rejected, flipPoints, uncovered } = plan.recommendation;
  const items = (texts: readonly string[]): ListItem[] =>
    texts.map((text) => ({ mark: '•', text: templateText(text, plan) }));
  const blocks: Block[] = [
    paragraph({ strong: recommendedName(plan) }),
    paragraph(templateText(headline, plan)),
    ...(price === undefined ? [] : [paragraph(templateText(price, plan))]),
    ...(plan.onQueue ? [paragraph(['On a queue: ', queueLine(plan.onQueue), '.'].flat())] : []),
    ...decidingNumbers(plan, decidedBy),
    ...stateOf(plan),
    ...listOf('Reasons', items(reasons)),
    ...listOf(
      `Conditions: ${legend(conditions)}`,
      conditions.map((condition) => conditionItem(plan, condition)),
    ),
    ...listOf('Safe if', limitItems(plan, plan.recommendation.key)),
    ...listOf('Remaining risks', items(uncovered)),
    ...listOf(
      'Thresholds',
      flipPoints.map((point) => flipItem(plan, point)),
    ),
    ...listOf(
      'Alternatives',
      rejected.map(({ name, reason }) => ({ mark: '•', about: name, text: templateText(reason, plan) })),
    ),
    ...reviewBlocks(plan),
  ];
  return { title: 'Recommendation', blocks };
}

const limitItems = (plan: Plan, key: string): readonly ListItem[] =>
  listOpenLimits(plan, key).map((text) => ({ mark: '•', text }));

const reviewLine = (plan: Plan, { name, headline }: DesignReview): Text => templateText(`${name}. ${headline}`, plan);

const queueLine = ({ name, bytes, writesPerSecond }: QueueAlternative): Text => [
  name,
  ...(bytes === undefined ? [] : [', ', { value: bytes, unit: 'B' } as const]),
  ...(writesPerSecond === undefined ? [] : [', ', { value: writesPerSecond, unit: 'row/s' } as const, ' written']),
];

function reviewBlocks(plan: Plan): Block[] {
  const { review } = plan;
  if (review === undefined) return [];
  const conditions = review.rejection === undefined ? [] : review.conditions;
  return [
    { kind: 'heading', text: 'Your design' },
    paragraph(reviewLine(plan, review)),
    ...listOf(
      'Conditions of your design',
      conditions.map((condition) => conditionItem(plan, condition)),
    ),
    ...listOf('Your design is safe if', review.verdict === 'acceptable' ? limitItems(plan, review.key) : []),
  ];
}

/** The name of the design, with the parts that the name does not say. */
export function recommendedName(plan: Plan): string {
  const { name, parts } = plan.recommendation;
  const said = chosenDesign(plan)?.parts ?? [];
  const added = parts.filter((part) => !said.includes(part)).map((part) => part.replaceAll('-', ' '));
  return [name, ...added].join(' + ');
}

const chosenDesign = ({ designs }: Plan): DesignVerdict | undefined =>
  designs.find(({ rejected }) => rejected === undefined);

/** The figures and inputs that decide it, with their numbers. */
function decidingNumbers(plan: Plan, names: readonly string[]): Block[] {
  const table = tableOf(
    labelColumns,
    names.map((name) => labelledRow(plan, name) ?? [inputAt(name)?.label ?? name, templateText(`{${name}}`, plan)]),
  );
  return table === undefined ? [] : [{ kind: 'heading', text: 'Deciding metrics' }, table];
}

function stateOf(plan: Plan): Block[] {
  const verdict = chosenDesign(plan);
  if (verdict === undefined) return [];
  const { where, window, covers, uncovered, costs } = verdict;
  const text = `State: ${where}. Retention: ${window}. Protects: ${covers}. Does not protect against: ${uncovered}.`;
  const published = costs.map(({ what, low, high, system, source, grade }): ListItem => ({
    mark: '•',
    text: `${what}: ${low === high ? low : `${low} to ${high}`} (${system}; ${describeEvidence({ grade, source })})`,
  }));
  return [paragraph(text), ...listOf('Published overhead', published)];
}

function markOf({ holds }: Condition): string {
  if (holds === undefined) return '?';
  return holds ? '✓' : '✗';
}

function legend(conditions: readonly Condition[]): string {
  const marks = conditions.map(markOf);
  const words = { '✓': '✓ met', '✗': '✗ not met', '?': '? check in code review' };
  return Object.entries(words)
    .flatMap(([mark, text]) => (marks.includes(mark) ? [text] : []))
    .join(', ');
}

const conditionItem = (plan: Plan, condition: Condition): ListItem => ({
  mark: markOf(condition),
  text: templateText(condition.text, plan),
});

function flipItem(plan: Plan, { input, value, side, text }: FlipPoint): ListItem {
  const about = [{ code: input }, ` ${side} `, inputText({ path: input, value }, printEstimate)];
  return { mark: '•', about, text: templateText(text, plan) };
}
