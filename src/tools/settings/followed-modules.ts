// A path can lead to local modules without being meant for their queues, if the service uses another broker.
import { quoteForShell } from '../../errors/shell-word.ts';
import { type Alternative, findCall, narrow, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { listBrokersOf, listSourcesAndConsumers } from './broker-filter.ts';
import type { UnreadSetting } from './section.ts';
import { listOf } from './tree.ts';

const isIncidental = ({ name, heads }: Alternative, names: ReadonlySet<string>): boolean =>
  !names.has(name) && heads.every(({ block }) => block !== undefined && block.declaration === undefined);

/** Whether the paths themselves declare no queue or consumer, and the names select none. */
export const hasOnlyFollowed = (parts: Parts, names: ReadonlySet<string>): boolean =>
  listSourcesAndConsumers(parts).every((each) => isIncidental(each, names));

/** Leaves out the queues of followed modules if the paths themselves declare only those of other brokers. */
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
