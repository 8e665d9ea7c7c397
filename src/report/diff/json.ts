import type { ChangesDocument } from '../../documents/changes.ts';
import type { DiffDocument } from '../../documents/diff.ts';
import {
  type DesignSummary,
  type DirectoryDiff,
  type InputChange,
  type PlanDiff,
  type PlanSnapshot,
  type ProfileChange,
  summarizeFigures,
  summarizeProtection,
} from '../../model/index.ts';
import type { ResolvedInput } from '../../model/inputs.ts';
import { recommendationText } from './review.ts';
import { identifyDesign } from '../plan/json.ts';
import { inputUnit } from '../template.ts';
import { printJson } from '../json.ts';
import type { ReportLayout } from '../text/wrap.ts';

type SnapshotDocument = DiffDocument['base'];
type InputDocument = DiffDocument['inputs'][number]['base'] & object;

export function renderDiffJson(diff: PlanDiff, { version }: ReportLayout): string {
  return printJson(diffDocument(diff, version));
}

export function diffDocument(diff: PlanDiff, version: string): DiffDocument {
  const { base, head, cause, inputs, figures, findings } = diff;
  return {
    schema: 'dedup-planner/diff/v2',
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
    findings,
    ...(head.accepted && { accepted: head.accepted }),
    ...(head.profile.ignoredQueues && { ignoredQueues: head.profile.ignoredQueues }),
  };
}

function snapshotDocument({ name, savedBy, recommendation, protection }: PlanSnapshot): SnapshotDocument {
  return {
    name,
    ...(savedBy === undefined ? {} : { savedBy }),
    recommendation: identifyDesign(recommendation),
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

type ChangeDocument = ChangesDocument['changes'][number];

const sideDocument = ({ selected, results, protection }: DesignSummary): NonNullable<ChangeDocument['base']> => ({
  design: selected?.design ?? null,
  ...summarizeFigures(results),
  ...(protection && { protection }),
});

export const changeDocument = ({ base, head, ...change }: ProfileChange): ChangeDocument => ({
  ...change,
  inputs: change.inputs.map(inputChangeDocument),
  ...(base && { base: sideDocument(base) }),
  ...(head && { head: sideDocument(head) }),
});

/** Renders the diff of two directories of profiles as JSON. */
export function renderChangesJson(diff: DirectoryDiff, { version }: ReportLayout): string {
  const document: ChangesDocument = {
    schema: 'dedup-planner/changes/v2',
    version,
    ...diff,
    changes: diff.changes.map(changeDocument),
  };
  return printJson(document);
}
