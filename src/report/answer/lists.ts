import type { DesignVerdict, Finding, Plan } from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import { joinedByCommas, type ListItem, type Section } from '../content.ts';
import { findingCounts, levelMarks } from '../sections/findings.ts';
import { findProblem } from '../sections/problem.ts';
import { inputText, paragraph, templateText } from '../template.ts';
import { isNeedlessCleanup } from './storage.ts';

const listSection = (title: string, items: readonly ListItem[]): Section | undefined =>
  items.length === 0 ? undefined : { title, blocks: [{ kind: 'list', items }] };

/** Of the designs that a condition rules out, readers ask only about the inbox and stored offsets. */
const isExpected = ({ id, possible }: DesignVerdict): boolean =>
  possible || id === 'keyed-inbox' || id === 'stored-position';

/** The nearest rejected designs, each with the reason. */
export function summarizeAlternatives(plan: Plan, most: number): Section | undefined {
  const { recommendation, review } = plan;
  // The outbox is the producer's choice, so the same design without it is no alternative.
  const consumerParts = recommendation.parts.filter((part) => part !== 'outbox').join();
  const rejected = plan.designs.filter(
    ({ id, parts, key, rejected: reason }) =>
      reason !== undefined && key !== review?.key && !(id === recommendation.design && parts.join() === consumerParts),
  );
  const isVariant = ({ id, parts, rejection }: DesignVerdict): boolean =>
    rejected.some(
      (other) =>
        other.id === id &&
        !isNeedlessCleanup(plan, other) &&
        other.rejection?.step === rejection?.step &&
        other.parts.length < parts.length &&
        other.parts.every((part) => parts.includes(part)),
    );
  const items = rejected
    .filter((design) => isExpected(design) && !isVariant(design) && !isNeedlessCleanup(plan, design))
    // With an idempotent effect, at-least-once delivery is the recommendation itself.
    .filter(({ id }) => id !== 'at-least-once' || recommendation.design !== 'natural-idempotence')
    .slice(0, most)
    .map(({ name, rejected: reason = '' }) => ({ mark: '•', about: name, text: templateText(reason, plan) }));
  return listSection('Alternatives', items);
}

/** What the guarantee of the design to build rests on, unless the profile confirms it. */
export function describeConditions({ selected }: Plan): string | undefined {
  const open = selected.conditions.flatMap(({ brief, holds }) => (holds === true ? [] : (brief ?? [])));
  return open.length === 0 || !selected.possible ? undefined : `${open.join(', ')}.`;
}

/** Notes that answer what a user asks about their own table: its message key, and whether cleanup keeps up. */
const tableNotes: readonly string[] = ['table.message-key', 'table.cleanup-keeps-up'];

export function summarizeTable(plan: Plan): Section | undefined {
  const blocks = plan.findings
    .filter(({ rule }) => tableNotes.includes(rule))
    .map(({ message }) => paragraph(templateText(message, plan)));
  return blocks.length === 0 ? undefined : { title: 'Your table', blocks };
}

/** The findings after the one that opens the summary, each problem with its fix. The title counts those left out. */
export function summarizeFindings(plan: Plan, most: number, withNotes: boolean): Section {
  const problem = findProblem(plan);
  const title = problem === undefined ? 'Findings' : 'Other findings';
  // The user's table, and missing and ignored inputs have their own sections.
  const found = plan.findings.filter(
    ({ rule, level }) =>
      rule !== problem?.rule &&
      (level === 'failure' || problem?.fix?.rules.includes(rule) !== true) &&
      !tableNotes.includes(rule) &&
      rule !== 'inputs.not-used' &&
      (rule !== 'inputs.missing' || plan.missing.length === 0),
  );
  const shown = found.filter(
    ({ level }, index) => level === 'failure' || (index < most && (withNotes || level !== 'info')),
  );
  const hidden = found.filter((finding) => !shown.includes(finding));
  const describeFinding = ({ level, message, advice }: Finding): string =>
    level === 'info' || advice === problem?.advice ? message : `${message} ${advice}`;
  const rest = `${findingCounts({ findings: hidden })} not shown`;
  const items = shown.map((finding): ListItem => ({
    mark: levelMarks[finding.level],
    tone: finding.level,
    text: [templateText(describeFinding(finding), plan), ' (', { code: finding.rule }, ')'].flat(),
  }));
  return (
    listSection(hidden.length === 0 ? title : `${title} (${rest})`, items) ?? {
      title,
      blocks: [paragraph(hidden.length === 0 ? 'none' : `no failures or warnings; ${rest}.`)],
    }
  );
}

/** The inputs that would complete the plan: with where to find each if there are at most `explained`, else by key. */
export function summarizeMissing({ missing }: Plan, explained: number): Section | undefined {
  const title = 'Missing inputs';
  if (missing.length > explained) {
    return { title, blocks: [paragraph(joinedByCommas(missing.map(({ input }) => ({ code: input }))))] };
  }
  return listSection(
    title,
    missing.map(({ input, readOff }) => ({ mark: '•', about: { code: input }, text: readOff })),
  );
}

/** The input values at which the recommendation or a finding changes. */
export function summarizeThresholds(plan: Plan, most: number): Section | undefined {
  const items = plan.recommendation.flipPoints.slice(0, most).map(({ input, side, value, text }): ListItem => {
    const origin = plan.profile.inputs.get(input)?.origin.kind;
    const kind = plan.decisions.find((each) => each.input === input)?.kind ?? 'assumed';
    const assumed = origin === 'default' || origin === 'system' ? ` (currently ${kind})` : '';
    return {
      mark: '•',
      about: [{ code: input }, ` ${side} ${inputText({ path: input, value }, printEstimate)}${assumed}`],
      text: templateText(text, plan),
    };
  });
  return listSection('Thresholds', items);
}
