import type { Acceptance, Plan } from '../../model/index.ts';
import type { ListItem, Section, Text } from '../content.ts';
import { templateText } from '../template.ts';

/** An entry under `accept`, with the message of its finding already filled in. */
export type FilledAcceptance = Acceptance<{ readonly message: Text }>;

export const describeAcceptance = ({ reason, finding }: FilledAcceptance): Text =>
  finding === undefined
    ? `No longer matches a finding; remove it from accept. Reason: ${reason}`
    : [finding.message, ` Accepted: ${reason}`].flat();

export function listAccepted(entries: readonly FilledAcceptance[]): Section | undefined {
  const items = entries.map((entry): ListItem => ({
    mark: '•',
    about: { code: entry.rule },
    text: describeAcceptance(entry),
  }));
  return items.length === 0 ? undefined : { title: 'Accepted findings', blocks: [{ kind: 'list', items }] };
}

export const fillAccepted = (plan: Plan): readonly FilledAcceptance[] =>
  (plan.accepted ?? []).map(({ finding, ...entry }) => ({
    ...entry,
    ...(finding && { finding: { message: templateText(finding.message, plan) } }),
  }));

export const acceptedSection = (plan: Plan): Section | undefined => listAccepted(fillAccepted(plan));
