import type { ChangesDocument } from '../../documents/changes.ts';
import type { DiffDocument } from '../../documents/diff.ts';
import {
  type DesignSummary,
  type DirectoryDiff,
  type InputChange,
  type PlanDiff,
  type PlanSnapshot,
  type ProfileChange,
  type SnapshotAcceptance,
  type SnapshotFinding,
  summarizeProtection,
} from '../../model/index.ts';
import type { ResolvedInput } from '../../model/inputs.ts';
import { recommendationText } from './review.ts';
import { inputUnit } from '../template.ts';
import { printJson } from '../json.ts';
import type { ReportLayout } from '../text/wrap.ts';

type SnapshotDocument = DiffDocument['base'];
type InputDocument = DiffDocument['inputs'][number]['base'] & object;

/** Renders the diff of two plans, `base` (old) and `head` (new), as JSON. The result ends with a line break. */
export function renderDiffJson(diff: PlanDiff, { version }: ReportLayout): string {
  return printJson(diffDocument(diff, version));
}

export function diffDocument(diff: PlanDiff, version: string): DiffDocument {
  const { base, head, cause, inputs, figures, findings } = diff;
  return {
    schema: 'dedup-planner/diff/v1',
    version,
    base: snapshotDocument(base),
    head: snapshotDocument(head),
    recommendation: {
      changed: cause !== undefined,
      ...(cause === undefined ? {} : { cause }),
      text: recommendationText(diff).join(' '),
    },
    inputs: inputs.map(inputChangeDocument),
    figures,
    findings: {
      // New findings, resolved findings, and the number of unchanged ones.
      came: findings.came.map(findingDocument),
      went: findings.went.map(findingDocument),
      stayed: findings.stayed,
    },
    ...(head.accepted && { accepted: head.accepted.map(acceptanceDocument) }),
    ...(head.profile.ignoredQueues && { ignoredQueues: head.profile.ignoredQueues }),
  };
}

function snapshotDocument({ name, savedBy, recommendation, protection }: PlanSnapshot): SnapshotDocument {
  const { design, parts, name: title } = recommendation;
  return {
    name,
    ...(savedBy === undefined ? {} : { savedBy }),
    recommendation: { design, parts, name: title },
    ...(protection && { protection: summarizeProtection(protection) }),
  };
}

const inputDocument = ({ value, written, origin }: ResolvedInput): InputDocument => ({ value, written, origin });

function inputChangeDocument({ path, base, head }: InputChange): DiffDocument['inputs'][number] {
  const unit = inputUnit(path);
  return {
    path,
    ...(unit === undefined ? {} : { unit }),
    ...(base && { base: inputDocument(base) }),
    ...(head && { head: inputDocument(head) }),
  };
}

/** Copies only the fields of the diff schema. A finding that was read from a saved plan has additional ones. */
const findingDocument = ({ rule, level, message, advice }: SnapshotFinding): SnapshotFinding => ({
  rule,
  level,
  message,
  ...(advice !== undefined && { advice }),
});

const acceptanceDocument = ({ finding, ...entry }: SnapshotAcceptance): SnapshotAcceptance => ({
  ...entry,
  ...(finding && { finding: findingDocument(finding) }),
});

/** `headline` holds the main metrics for text and Markdown reports, and is not part of the JSON schema. */
const omitHeadline = ({ headline: _headline, ...side }: DesignSummary): DesignSummary => side;

export function changeDocument(change: ProfileChange): ChangesDocument['changes'][number] {
  const { came, went } = change.findings;
  return {
    ...change,
    ...(change.base && { base: omitHeadline(change.base) }),
    ...(change.head && { head: omitHeadline(change.head) }),
    findings: { came: came.map(findingDocument), went: went.map(findingDocument) },
    accepted: change.accepted.map(acceptanceDocument),
    inputs: change.inputs.map(inputChangeDocument),
  };
}

/** Renders the diff of two directories of profiles as JSON. */
export function renderChangesJson(diff: DirectoryDiff, { version }: ReportLayout): string {
  const document: ChangesDocument = {
    schema: 'dedup-planner/changes/v1',
    version,
    ...diff,
    changes: diff.changes.map(changeDocument),
  };
  return printJson(document);
}
