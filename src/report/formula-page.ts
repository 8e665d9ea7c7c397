import { declarations, designs, type FigureDeclaration, stores } from '../model/index.ts';
import { constants } from '../model/inputs.ts';
import { printQuantity } from '../units/index.ts';
import { codeSpan, markdownText } from './markdown.ts';

const introduction = `# Formulas

Every number in a plan is a metric defined on this page. A name in an expression refers to another metric, a profile input
or a constant. \`dedup-planner explain METRIC\` shows a formula with its values and the origin of each input.

A metric is absent if a value that it uses is absent, unless one of these functions handles it.

| function | result |
| --- | --- |
| \`total\`, \`longest\`, \`shortest\` | sum, maximum or minimum of the arguments that are present |
| \`either\` | first argument that is present |
| \`given\` | 1 if the argument is present, otherwise absent |

\`positive\` raises a negative value to 0, and \`capped\` limits a value to 1.`;

/** The formula page in Markdown, made from the declarations that are evaluated: sections, designs, stores, constants. */
export function renderFormulaPage(): string {
  const sections = new Map<string, [string, FigureDeclaration][]>();
  for (const entry of declarations) {
    const name = entry[0].split('.')[0] ?? '';
    sections.set(name, [...(sections.get(name) ?? []), entry]);
  }
  const parts = [introduction];
  for (const [name, figures] of sections) {
    if (name !== 'design') parts.push(`## ${name}`, table(figures));
  }
  parts.push('## Missed duplicates and overhead by design');
  for (const design of Object.values(designs)) {
    const prefix = `design.${design.key}.`;
    const figures = [...declarations].filter(([id]) => id.startsWith(prefix));
    parts.push(`### ${markdownText(design.name)}`, markdownText(design.summary), table(figures));
  }
  parts.push(
    '## Stores',
    'When the row size is computed for a store, these formulas replace the general ones with the same ids.',
  );
  for (const store of Object.values(stores)) {
    parts.push(`### ${markdownText(store.name)}`, table(Object.entries({ ...store.figures, ...store.replaces })));
  }
  parts.push('## Constants', constantTable());
  return `${parts.join('\n\n')}\n`;
}

function table(figures: readonly (readonly [string, FigureDeclaration])[]): string {
  const rows = figures.map(
    ([id, { unit, expression, note, source }]) =>
      `| ${codeSpan(id)} | ${unit} | ${codeSpan(expression)} | ${markdownText(note)} (${markdownText(source)}) |`,
  );
  return ['| metric | unit | expression | meaning and source |', '| --- | --- | --- | --- |', ...rows].join('\n');
}

function constantTable(): string {
  const rows = Object.entries(constants).map(
    ([name, { value, unit, note }]) => `| ${codeSpan(name)} | ${printQuantity(value, unit)} | ${markdownText(note)} |`,
  );
  return ['| constant | value | meaning |', '| --- | --- | --- |', ...rows].join('\n');
}
