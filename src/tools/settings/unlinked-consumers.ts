// A Terraform event source whose queue is unknown may read any SQS queue that seems to have no consumer.
import type { UnreadTrace } from '../../model/inputs.ts';
import { lambdaMappingKind, sqsQueueKind } from '../../systems/sqs-settings.ts';
import { toTrace } from './add-unread.ts';
import { type Alternative, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { listOrigins } from './excerpts.ts';
import { findSectionBroker } from './links.ts';
import type { UnreadSetting } from './section.ts';
import { listOf, type Node } from './tree.ts';

/** The resources that a value was computed from. */
const listMentioned = (root: Node): readonly string[] =>
  listOrigins(root).flatMap((node) => (node.kind === 'resource' ? node.id : []));

const listIdleQueues = (all: readonly Alternative[]): readonly Alternative[] =>
  all.filter(({ isConsumed, heads: [head] }) => !isConsumed && head?.kind === sqsQueueKind && head.block !== undefined);

/**
 * The Lambda event source mappings whose SQS queue cannot be determined from the Terraform files. Their settings are
 * treated as unread for the queues that have no known consumer.
 */
export class UnlinkedConsumers {
  /** The mappings, by the id of each resource that a mapping's unresolved queue expression refers to. */
  readonly #byMention = new Map<string, UnreadSetting>();
  /** A fingerprint of the settings of all these mappings. Empty if there are no such mappings. */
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
    // One fingerprint covers all mappings, so that the work per queue does not grow with the number of mappings.
    const nodes = entries.flatMap(({ node }) => node ?? []);
    this.#traces = entries.slice(0, 1).map((first) => toTrace({ ...first, node: listOf(nodes, first.place) }));
  }

  /** The mappings to warn about: those whose queue expression refers to a queue in `all` that has no known consumer. */
  report(all: readonly Alternative[]): readonly UnreadSetting[] {
    return listIdleQueues(all).flatMap(
      ({ heads }) => heads[0]?.ids.flatMap((id) => this.#byMention.get(id) ?? []) ?? [],
    );
  }

  /**
   * The fingerprint of the mappings, if `all` has a queue without a known consumer. Any mapping may read that queue, so
   * a comparison with a baseline must notice an edit to any mapping.
   */
  trace(all: readonly Alternative[]): readonly UnreadTrace[] {
    return listIdleQueues(all).length > 0 ? this.#traces : [];
  }
}
