import type { Verification } from '../../documents/verify.ts';
import { findKnownFigure } from '../../model/index.ts';
import type { Block, Cell, TableColumn, Section } from '../content.ts';
import { renderJunit } from '../ci/junit.ts';
import { markdownSections } from '../markdown/blocks.ts';
import type { Layout } from '../text/wrap.ts';
import { renderSections } from '../text/blocks.ts';
import { printJson } from '../json.ts';

/**
 * One comparison of an expected value with the value that the model computes (`got`), in a reference case that `verify`
 * runs. `holds` is true if the comparison passes.
 */
type Check = Verification['cases'][number]['checks'][number];

const columns: readonly TableColumn[] = [
  { head: '', align: 'left' },
  { head: 'check', align: 'left' },
  { head: 'expected', align: 'right' },
  { head: 'computed', align: 'right' },
];

/** Significant digits, enough to show how close the computed value is to the expected one. */
const digits = 4;

/** Names the compared metric or field, followed by the inputs that distinguish this run of the case (`apart`). */
const nameCheck = ({ figure, field, apart }: Check): string =>
  [figure ?? field, ...Object.entries(apart).map(([path, text]) => `${path}=${text}`)].join(', ');

function tabulateCheck(check: Check): Cell[] {
  const { figure = '', expected, got, holds } = check;
  const unit = findKnownFigure(figure)?.unit ?? '1';
  const cell = (value: string | number | undefined): Cell =>
    typeof value === 'number' ? { value, unit, digits } : (value ?? 'missing');
  return [holds ? '✓' : '✗', nameCheck(check), cell(expected), cell(got)];
}

/** One section per case. Failures come last, where they stay visible in a terminal. */
function listSections({ cases }: Verification): readonly Section[] {
  return cases
    .toSorted((one, other) => Number(isFailed(one)) - Number(isFailed(other)))
    .map(({ id, source, url, about, checks }) => {
      const blocks: Block[] = [
        { kind: 'paragraph', text: about },
        { kind: 'paragraph', text: `Source: ${url ?? source}` },
        { kind: 'table', columns, rows: checks.map(tabulateCheck) },
      ];
      return { title: id, blocks };
    });
}

function summarize({ cases, held, failed }: Verification): string {
  if (failed === 0) return `All ${held} reference cases pass.`;
  const names = cases.filter(isFailed).map(({ id }) => id);
  return `${failed} of ${held + failed} reference cases failed: ${names.join(', ')}.`;
}

const isFailed = ({ checks }: Verification['cases'][number]): boolean => checks.some(({ holds }) => !holds);

/** One suite per reference case and one test per check. */
const renderVerificationJunit = ({ cases }: Verification): string =>
  renderJunit(
    'dedup-planner verify',
    cases.map(({ id, checks }) => ({
      name: id,
      cases: checks.map((check) => ({
        name: `${nameCheck(check)}: ${check.expected}`,
        outcome: check.holds ? 'passed' : 'failure',
        type: 'report',
        ...(!check.holds && { text: `expected ${check.expected}, got ${check.got ?? 'no value'}` }),
      })),
    })),
  );

/** The renderer for each output format. */
export const verificationFormats = {
  text: (verification, layout) =>
    `${renderSections('Reference cases', listSections(verification), layout)}\n${layout.color.bold(summarize(verification))}\n`,
  markdown: (verification) => markdownSections(summarize(verification), listSections(verification)),
  junit: renderVerificationJunit,
  json: printJson,
} as const satisfies Record<string, (verification: Verification, layout: Layout) => string>;
