// A Terraform event source whose queue is unknown may read any SQS queue that seems to have no consumer.
import type { UnreadTrace } from '../../model/inputs.ts';
import { lambdaMappingKind, sqsQueueKind } from '../../systems/sqs-settings.ts';
import { toTrace } from './add-unread.ts';
import { type Alternative, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { findSectionBroker } from './links.ts';
import type { UnreadSetting } from './section.ts';
import { entriesOf, listOf, type Node } from './tree.ts';

/** The resources that a value was computed from. */
function listMentioned(root: Node): readonly string[] {
  const nodes = new Set([root]);
  for (const node of nodes) {
    const parts = node.kind === 'list' ? node.items : entriesOf(node).map(({ value }) => value);
    for (const each of 'sources' in node ? (node.sources ?? []) : parts) nodes.add(each);
  }
  return [...nodes].flatMap((node) => (node.kind === 'resource' ? node.id : []));
}

const listIdleQueues = (all: readonly Alternative[]): readonly Alternative[] =>
  all.filter(({ isConsumed, heads: [head] }) => !isConsumed && head?.kind === sqsQueueKind && head.block !== undefined);

export class UnlinkedConsumers {
  /** By the id of each resource that the unknown expression uses. */
  readonly #byMention = new Map<string, UnreadSetting>();
  readonly #traces: readonly UnreadTrace[];

  constructor(parts: Parts, links: Links) {
    const entries = (parts.get('source') ?? []).flatMap((alternative): readonly UnreadSetting[] => {
      const [head] = alternative.heads;
      const line = head?.lines.find(({ setting }) => setting?.relation === 'queue');
      if (head?.kind !== lambdaMappingKind || !head.block || !line || line.node.kind === 'scalar') return [];
      if (findSectionBroker(head, links) !== 'sqs') return [];
      const values = sectionsIn([alternative]).flatMap(({ lines }) => lines.filter(({ setting }) => setting));
      const entry = {
        setting: line.label,
        place: line.place,
        node: listOf([...values.map(({ node }) => node), head.instances ?? []].flat(), line.place),
        reason: 'it may refer to this queue, but only Terraform can evaluate it',
      };
      const address = listOf([line.node, head.instances ?? []].flat(), line.place);
      if (line.node.kind === 'unresolved') for (const id of listMentioned(address)) this.#byMention.set(id, entry);
      return [entry];
    });
    // One trace stands for all, so that the work for each queue does not grow with their number.
    const nodes = entries.flatMap(({ node }) => node ?? []);
    this.#traces = entries.slice(0, 1).map((first) => toTrace({ ...first, node: listOf(nodes, first.place) }));
  }

  /** Those that get a warning, because their expression uses the queue. */
  report(all: readonly Alternative[]): readonly UnreadSetting[] {
    return listIdleQueues(all).flatMap(
      ({ heads }) => heads[0]?.ids.flatMap((id) => this.#byMention.get(id) ?? []) ?? [],
    );
  }

  /** The gate has to notice an edit to any of them. */
  trace(all: readonly Alternative[]): readonly UnreadTrace[] {
    return listIdleQueues(all).length > 0 ? this.#traces : [];
  }
}
