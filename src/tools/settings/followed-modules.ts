// Handles queues in followed modules: local Terraform modules outside the paths that the user passed, which were read
// only because a file calls them. Such a queue may be unrelated to the service, if the service uses another broker.
// In this file, `names` are the queues and consumers that the user selected with `PATH#NAME`.
import { quoteForShell } from '../../errors/shell-word.ts';
import { type Alternative, findCall, narrow, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { listBrokersOf, listSourcesAndConsumers } from './broker-filter.ts';
import type { UnreadSetting } from './section.ts';
import { listOf } from './tree.ts';

/** Whether a queue or consumer is declared only in a followed module, and the user did not select it. */
const isIncidental = ({ name, heads }: Alternative, names: ReadonlySet<string>): boolean =>
  !names.has(name) && heads.every(({ block }) => block !== undefined && block.declaration === undefined);

/** Whether every queue and consumer comes from a followed module, and the user selected none of them. */
export const hasOnlyFollowed = (parts: Parts, names: ReadonlySet<string>): boolean =>
  listSourcesAndConsumers(parts).every((each) => isIncidental(each, names));

/**
 * Drops each queue of a followed module whose broker differs from those of the queues and consumers that the user
 * passed or selected. The dropped queues are reported together as one unread setting.
 */
export function keepDeclaredBrokers(
  parts: Parts,
  names: ReadonlySet<string>,
  links: Links,
): { readonly parts: Parts; readonly unread: readonly UnreadSetting[] } {
  const selected = narrow(listSourcesAndConsumers(parts), names);
  const incidental = selected.filter((each) => isIncidental(each, names));
  const declared = new Set(selected.flatMap((each) => (isIncidental(each, names) ? [] : listBrokersOf(each, links))));
  const isForeign = (each: Alternative): boolean => listBrokersOf(each, links).some((family) => !declared.has(family));
  const foreign = new Set(declared.size === 0 ? [] : incidental.filter(isForeign));
  const [first] = foreign;
  const call = first && findCall(first);
  if (first === undefined || call === undefined) return { parts, unread: [] };
  const values = sectionsIn([...foreign]).flatMap(({ lines }) => lines.map(({ node }) => node));
  const reason = `its queue uses another broker than the other files. Set source, or append #${quoteForShell(first.name)} to the path`;
  const kept = [...parts].map(([part, all]) => [part, all.filter((each) => !foreign.has(each))] as const);
  return {
    parts: new Map(kept.filter(([, own]) => own.length > 0)),
    unread: [{ setting: 'a module', place: call.place, node: listOf(values, call.place), reason }],
  };
}
