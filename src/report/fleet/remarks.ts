import type { FleetFault, SnapshotAcceptance, SnapshotFinding } from '../../model/index.ts';
import { type Block, plainText, type Section, noteHidden } from '../content.ts';
import { markdownSections } from '../markdown/blocks.ts';
import { describeAcceptance } from '../sections/accepted.ts';

/** One list item in the report of `check`. `about` is its label, such as a profile or a rule. */
export interface Remark {
  readonly about: string;
  readonly text: string;
}

/** In characters. This exceeds every message of the tool, so only a huge value quoted from a profile is truncated. */
const maxRemarkLength = 1000;

export const shorten = (text: string): string =>
  text.length > maxRemarkLength ? `${text.slice(0, maxRemarkLength - 1)}…` : text;

export const describeFault = ({ at, message }: FleetFault): Remark => ({ about: at, text: message });

export const describeFinding = ({ message, advice = '' }: SnapshotFinding): string =>
  advice === '' ? message : `${message} → ${advice}`;

/** Describes an entry of a profile's `accept` list, which lets the findings of one rule pass. */
export const describeAcceptEntry = (entry: SnapshotAcceptance): string => plainText(describeAcceptance(entry));

export function listRemarks(remarks: readonly Remark[], maxItems: number): Block[] {
  const items = remarks
    .slice(0, maxItems)
    .map(({ about, text }) => ({ mark: '•', about: shorten(about), text: shorten(text) }));
  return [
    ...(items.length === 0 ? [] : [{ kind: 'list', items } as const]),
    ...noteHidden(remarks.length - items.length, 'are not shown'),
  ];
}

export function remarksSection(title: string, remarks: readonly Remark[], maxItems: number): Section | undefined {
  if (remarks.length === 0) return undefined;
  return { title: `${title} (${remarks.length.toLocaleString('en')})`, blocks: listRemarks(remarks, maxItems) };
}

/** The maximum numbers of profiles, and of remarks per list, that a report shows. It notes how many it omits. */
export interface ReportLimits {
  readonly profiles: number;
  readonly remarks: number;
}

/** The limits for a terminal, where a longer report would be hard to read. */
export const terminalLimits: ReportLimits = { profiles: 100, remarks: 50 };

/** GitHub rejects a comment of over 65,536 characters. This leaves room for a heading or marker that CI adds. */
const maxCommentLength = 60_000;

/** Renders a report on `count` profiles as Markdown, and halves the number shown until it fits in one comment. */
export function fitComment(title: string, count: number, review: (extent: ReportLimits) => readonly Section[]): string {
  for (let profiles = Math.min(count, 1000); ; profiles = Math.floor(profiles / 2)) {
    const remarks = profiles === 0 ? 2 : Math.min(Math.max(profiles * 5, profiles === count ? 30 : 0), 100);
    const text = markdownSections(title, review({ profiles, remarks }));
    if (text.length <= maxCommentLength || profiles === 0) return text;
  }
}
