import type { DiffDocument } from '../documents/diff.ts';
import type { PlanDiff, PlanSnapshot, SnapshotFinding } from '../model/index.ts';
import type { ResolvedInput } from '../model/inputs.ts';
import { recommendationText } from './diff.ts';
import { inputUnit } from './template.ts';

type SideDocument = DiffDocument['base'];
type InputDocument = DiffDocument['inputs'][number]['base'] & object;

/** A diff as JSON, two spaces deep; ends with a line break. */
export function renderDiffJson(diff: PlanDiff, version: string): string {
  return `${JSON.stringify(diffDocument(diff, version), undefined, 2)}\n`;
}

export function diffDocument(diff: PlanDiff, version: string): DiffDocument {
  const { base, head, cause, inputs, figures, findings } = diff;
  return {
    schema: 'dedup-planner/diff/v1',
    version,
    base: sideDocument(base),
    head: sideDocument(head),
    recommendation: {
      changed: cause !== undefined,
      ...(cause === undefined ? {} : { cause }),
      text: recommendationText(diff).join(' '),
    },
    inputs: inputs.map((change) => {
      const unit = inputUnit(change.path);
      return {
        path: change.path,
        ...(unit === undefined ? {} : { unit }),
        ...(change.base === undefined ? {} : { base: inputDocument(change.base) }),
        ...(change.head === undefined ? {} : { head: inputDocument(change.head) }),
      };
    }),
    figures,
    findings: {
      came: findings.came.map(findingDocument),
      went: findings.went.map(findingDocument),
      stayed: findings.stayed,
    },
  };
}

function sideDocument({ name, savedBy, recommendation: { design, parts, name: title } }: PlanSnapshot): SideDocument {
  return {
    name,
    ...(savedBy === undefined ? {} : { savedBy }),
    recommendation: { design, parts, name: title },
  };
}

const inputDocument = ({ value, written, origin }: ResolvedInput): InputDocument => ({ value, written, origin });

const findingDocument = ({ rule, level, message }: SnapshotFinding): SnapshotFinding => ({ rule, level, message });
