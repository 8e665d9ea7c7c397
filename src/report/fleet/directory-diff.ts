import type { DirectoryDiff } from '../../model/index.ts';
import type { Section } from '../content.ts';
import { omitUndefined } from '../template.ts';
import { renderSections } from '../text/blocks.ts';
import type { Layout } from '../text/wrap.ts';
import { reviewChanges } from './changes.ts';
import { describeFault, type ReportLimits, fitComment, remarksSection, terminalLimits } from './remarks.ts';

function writeTitle({ base, head, changes, unchanged }: DirectoryDiff): string {
  const counts = (['changed', 'added', 'removed'] as const).flatMap((status) => {
    const count = changes.filter((change) => change.status === status).length;
    return count === 0 ? [] : `${count.toLocaleString('en')} ${status}`;
  });
  return `${base} → ${head}: ${[...counts, `${unchanged.toLocaleString('en')} unchanged`].join(', ')}`;
}

const review = ({ changes, faults }: DirectoryDiff, extent: ReportLimits): Section[] =>
  omitUndefined([
    remarksSection('Invalid profiles', faults.map(describeFault), extent.remarks),
    ...reviewChanges(changes, extent),
  ]);

export const renderChangesText = (diff: DirectoryDiff, layout: Layout): string =>
  renderSections(writeTitle(diff), review(diff, terminalLimits), layout);

export const renderChangesMarkdown = (diff: DirectoryDiff): string =>
  fitComment(writeTitle(diff), Math.max(diff.changes.length, diff.faults.length), (extent) => review(diff, extent));
