// Records what a route consists of, so that a comparison with a baseline can judge an edit that changes no input, such
// as a deleted subscription. A section is the configuration of one resource.
import type { FilterValue, MessageFilter, QueueName, RouteStep } from '../../../model/inputs.ts';
import { snsSubscriptionKind } from '../../../systems/sns-settings.ts';
import type { Alternative } from '../alternatives.ts';
import type { Links } from '../evaluate.ts';
import { listExcerpts } from '../excerpts.ts';
import { findDeclaredName, type Line, parseEmbeddedJson, type SettingsSection } from '../section.ts';
import { generatedSuffix, joinParts, splitText } from '../text-parts.ts';
import { isEmpty, itemsOf, type Node, normalizeSettingName, type Place, scalar, textOf } from '../tree.ts';
import { listFeeds } from './routes.ts';

function toStep(role: RouteStep['role'], setting: string, place: Place, nodes: readonly Node[] = []): RouteStep {
  return { role, setting, ...place, excerpts: [scalar(setting, place), ...nodes].flatMap(listExcerpts) };
}

const pickLines = ({ lines }: SettingsSection, keys: RegExp): readonly Line[] =>
  lines.filter(({ name, node }) => keys.test(name) && !isEmpty(node));

const listNodes = (lines: readonly Line[]): readonly Node[] =>
  lines.flatMap(({ name, node, place }) => [scalar(normalizeSettingName(name), place), node]);

const describe = (role: RouteStep['role'], section: SettingsSection, lines: readonly Line[] = []): RouteStep =>
  toStep(role, `the ${section.kind.name}`, section.place, listNodes(lines));

/** One step for the lines of a setting, if it is set. */
const describeSetting = (role: RouteStep['role'], lines: readonly Line[]): readonly RouteStep[] =>
  lines.slice(0, 1).map(({ name, place }) => toStep(role, name.replace(/\..*/, ''), place, listNodes(lines)));

const routingKeys = /^(?:source|routing_?key|type|pattern|priority|apply.?to|arguments\..*)$/i;
export const filterKeys = /^filter_?(?:policy|criteria|patterns)(?:$|\.)/i;
export const nameKeys = /^(?:queue_?|topic_?)?name(?:_prefix)?$/i;

function readFilter(node: Node): FilterValue {
  const value = parseEmbeddedJson(node);
  if (value.kind === 'list') return value.items.map(readFilter);
  if (value.kind === 'mapping') return new Map(value.entries.map((entry) => [entry.key, readFilter(entry.value)]));
  return value.kind === 'scalar' ? value.value : JSON.stringify(splitText(value));
}

/** An SNS filter needs each of its keys to match. */
function describeFeed(feed: SettingsSection, links: Links): RouteStep {
  const [topic, filters] = [links.linked(feed, 'sns topic'), pickLines(feed, filterKeys)];
  const scope = pickLines(feed, /^filter_?policy_?scope$/i);
  const part = textOf(scope[0]?.node) === 'MessageBody' ? 'body' : 'attributes';
  // The name of a topic stays the same when its resource is renamed or moved into a module.
  const origin = topic ? (findDeclaredName(topic) ?? '') : (links.target(feed, 'sns topic') ?? '');
  const filter: MessageFilter = {
    ...(feed.routing ?? { origin, key: '#' }),
    conditions: new Map(filters.map(({ name, node }) => [`${part} ${name.replace(/^[^.]*/, '')}`, readFilter(node)])),
  };
  const routing = [feed, ...links.targets(feed, 'exchange')].flatMap((each) => pickLines(each, routingKeys));
  const lines = [...routing, ...filters, ...scope];
  const nodes = [scalar(filter.origin, feed.place), ...listNodes(lines)];
  return { ...toStep('feed', `the ${feed.kind.name}`, feed.place, nodes), filter };
}

/** Lambda deletes a message that matches none of its patterns. */
function describeConsumer(consumer: SettingsSection): RouteStep {
  const lines = pickLines(consumer, filterKeys);
  const patterns = lines.flatMap(({ name, node }) =>
    itemsOf(node).map((item) => new Map([[name.replace(/^.*?pattern/i, ''), readFilter(item)]])),
  );
  const conditions = new Map(lines.length === 0 ? [] : [['patterns', patterns]]);
  return { ...describe('consumer', consumer, lines), filter: { origin: '', key: '#', conditions } };
}

/** SNS and EventBridge need the permission of the queue, and of the key that encrypts it. */
function listPermissions(queue: SettingsSection, links: Links): readonly RouteStep[] {
  const key = pickLines(queue, /^kms_?master_?key_?id$/i);
  const fault = 'nothing is delivered to a queue that is encrypted with the key that AWS manages';
  const isManaged = textOf(key[0]?.node)?.endsWith('alias/aws/sqs') === true;
  return [
    ...links.referrers(queue, 'access').map((each) => describe('permission', each, pickLines(each, /^policy/i))),
    ...describeSetting('permission', pickLines(queue, /^policy(?:$|\.)/)),
    ...describeSetting('evaluated', isManaged ? key : []).map((step) => ({ ...step, fault })),
  ];
}

function readOwnName(section: SettingsSection): QueueName {
  const { block, name = '', keyCase } = section;
  const line = pickLines(section, nameKeys).at(-1);
  if (line !== undefined) return [...splitText(line.node), line.name.endsWith('prefix') ? generatedSuffix : ''];
  // CloudFormation derives a name from the logical ID, and a Kubernetes operator takes that of the resource.
  return [block ? '' : name, keyCase ? generatedSuffix : ''];
}

/** What identifies a queue in its broker. A subscription is one of its topic, and a FIFO queue ends in `.fifo`. */
export function readQueueName(queue: SettingsSection, links: Links): QueueName {
  const topic = links.linked(queue, 'topic');
  const own = joinParts(readOwnName(queue));
  const isFifo = pickLines(queue, /^fifo_?queue$/i).some(({ node }) => textOf(node) === 'true');
  const suffix = isFifo && !JSON.stringify(own).includes('.fifo') ? '.fifo' : '';
  const unknownTopic = { expression: 'topic', constants: [] };
  const scope =
    links.target(queue, 'topic') === undefined ? [] : [...(topic ? readOwnName(topic) : [unknownTopic]), '/'];
  return joinParts([...scope, ...own, suffix]);
}

/** A queue that gets another name is deleted and created again. */
function describeQueue(role: RouteStep['role'], queue: SettingsSection, links: Links): RouteStep {
  const setting = role === 'dead letters' ? 'the dead-letter queue' : 'the queue';
  if (queue.kind.part !== 'source' || (queue.ids.length === 0 && findDeclaredName(queue) === undefined))
    return toStep(role, setting, queue.place);
  const name = readQueueName(queue, links);
  const [line] = pickLines(queue, nameKeys);
  const place = line?.place ?? queue.place;
  return { ...toStep(role, setting, queue.place, [scalar(JSON.stringify(name), place)]), name };
}

function listDeadLetterSteps(
  queue: SettingsSection,
  keepers: readonly SettingsSection[],
  links: Links,
): readonly RouteStep[] {
  const isPartlyLost = links.target(queue, 'some dead letters') !== undefined;
  return [
    ...[...keepers, ...links.targets(queue, 'retry')].map((each) => describeQueue('dead letters', each, links)),
    ...links.targets(queue, 'dead-letter step').map((each) => ({
      ...describe('evaluated', each, pickLines(each, routingKeys)),
      ...(isPartlyLost && { fault: 'dead letters with some routing keys reach no queue' }),
    })),
    ...keepers
      .flatMap((each) => links.referrers(each, 'queue'))
      .map((reader) => ({
        ...toStep('evaluated', 'the consumer of the dead-letter queue', reader.place),
        fault: 'a function now takes the dead letters out of their queue',
      })),
  ];
}

export function listSteps(
  { part, heads: [queue, consumer], evaluations }: Alternative,
  links: Links,
): readonly RouteStep[] {
  if (part !== 'source' || queue === undefined) return [];
  const feeds = listFeeds(queue, links);
  const keepers = evaluations.flatMap(({ section, isDeadLetter }) => (isDeadLetter ? section : []));
  const readers = [...links.referrers(queue, 'queue').map(({ place }) => place), ...(queue.readers ?? [])];
  return [
    describeQueue('evaluated', queue, links),
    ...feeds.map((feed) => describeFeed(feed, links)),
    ...(links.referrers(queue, 'target').length > 0 ? listPermissions(queue, links) : []),
    ...feeds
      .filter(({ kind }) => kind === snsSubscriptionKind)
      .flatMap((each) => pickLines(each, /^redrive_?policy/i).slice(0, 1))
      .map(({ name, place }) => toStep('undelivered', name.replace(/\..*/, ''), place)),
    ...(consumer ? [describeConsumer(consumer)] : []),
    ...readers.map((place) => toStep('reader', 'a consumer that shares the queue', place)),
    ...listDeadLetterSteps(queue, keepers, links),
    ...links.targets(queue, 'policy').map((each) => describe('evaluated', each, pickLines(each, routingKeys))),
  ];
}
