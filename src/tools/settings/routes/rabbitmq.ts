// Connects RabbitMQ's resources as the broker does. Each queue gets the settings of its policies, and links to its
// bindings and to the queues that receive its dead letters. A section is the configuration of one resource.
import {
  explainSkipping,
  limitsDeliveries,
  listQueueTypes,
  noQueue,
  rabbitmqQueueKind,
  rabbitmqServerKind,
  rabbitmqTopologyKinds as kinds,
  uncertainQueue,
} from '../../../systems/rabbitmq-settings.ts';
import { escapeKey, listSampleKeys } from '../../../systems/routing-keys.ts';
import { isDeadLetterName, type SettingsKind } from '../../../systems/setting.ts';
import { listOwnNames } from '../identity.ts';
import { parseSettingValue } from '../parse-value.ts';
import { findSettingByName, type Line, markPartial, type SettingsSection, type UnreadSetting } from '../section.ts';
import { indexBy, textOf } from '../tree.ts';
import { indexReaders, type QueueMention } from './queue-readers.ts';
import { type Delivery, Exchanges } from './rabbitmq-exchanges.ts';
import { applyPolicies, indexPolicies, listDefinition, type PolicyChoice } from './rabbitmq-policies.ts';
import { findLine, isDeployedIn, listResources, type Resource } from './rabbitmq-resources.ts';

type Link = NonNullable<SettingsSection['links']>[number];
type Derived = NonNullable<SettingsSection['derived']>[number];

/** A queue with its policies applied. */
interface Queue extends Resource {
  readonly lines: readonly Line[];
  readonly policies: readonly PolicyChoice[];
  readonly exchange: Line | undefined;
  readonly key: string | undefined;
  readonly hasDeliveryLimit: boolean;
  /** The message TTL that applies, and its length in seconds. */
  readonly ttl: { readonly line: Line; readonly seconds: number } | undefined;
}

/** Where the dead letters of a queue go if they leave it with one pattern of keys. */
interface Hop extends Pick<Delivery, 'steps' | 'isOpen'> {
  readonly key: string;
  readonly targets: readonly Queue[];
  /** The targets that get every one of them. */
  readonly certain: readonly Queue[];
}

const nowhere: Hop = { key: '', targets: [], certain: [], steps: [], isOpen: false };

const listLines = (lines: readonly Line[], key: string): readonly Line[] =>
  lines.filter(({ name }) => name === key || name === `x-${key}`);

const findTtl = (lines: readonly Line[]): Queue['ttl'] =>
  listLines(lines, 'message-ttl')
    .map((line) => ({ line, seconds: Number(parseSettingValue(line.node, 'ms')) }))
    .toSorted((one, other) => one.seconds - other.seconds)[0];

const isDropped = ({ targets, isOpen }: Hop): boolean => targets.length === 0 && !isOpen;

const findLongestLife = (queues: readonly Queue[]): number =>
  queues.reduce((most, { ttl }) => Math.max(most, ttl?.seconds ?? Infinity), -1);

const isNamedForDelay = ({ name = '', section }: Queue): boolean =>
  /retry|wait|delay|backoff/i.test(`${name} ${section.name}`);

/** The queues of one virtual host in one environment. */
class VirtualHost {
  readonly #queues: ReadonlyMap<string, Queue>;
  readonly #exchanges: Exchanges;
  readonly #byName: ReadonlyMap<string | undefined, readonly Queue[]>;
  readonly #hops: ReadonlyMap<Queue, readonly Hop[]>;
  /** The queues that hold a message for their TTL and then return it, by the id of the queue that gets it. */
  readonly #delayQueues: ReadonlyMap<string | undefined, readonly (readonly [delay: Queue, target: Queue])[]>;

  /** @param serverType the server's `default_queue_type` */
  constructor(resources: readonly Resource[], serverType: string | undefined) {
    const list = (kind: SettingsKind): readonly Resource[] => resources.filter(({ section }) => section.kind === kind);
    const [choose, chooseOperators] = [indexPolicies(list(kinds.policy)), indexPolicies(list(kinds.operatorPolicy))];
    const setting = findSettingByName(rabbitmqQueueKind, 'x-queue-type');
    const ofHost = list(kinds.vhost).flatMap(({ section }) => findLine(section.lines, 'default_queue_type') ?? []);
    const queues = list(rabbitmqQueueKind).map((resource): Queue => {
      const { section, name } = resource;
      const isTyped = section.lines.some((line) => line.setting === setting);
      const own = isTyped ? section.lines : [...ofHost.map((line) => ({ ...line, setting })), ...section.lines];
      const written = own.findLast((line) => line.setting === setting);
      const types = listQueueTypes(resource.resolve(written?.node), serverType);
      const policies = [section.client === undefined ? {} : choose(name, types), chooseOperators(name, types)];
      // The route of a policy that may apply is followed, so that an edit on it is noticed.
      const lines = applyPolicies(own, policies, types.join());
      const limits = listLines(lines, 'delivery-limit').map(({ node }) => Number(textOf(node)));
      return {
        ...resource,
        lines: applyPolicies(own, policies.filter(isRead), types.join()),
        policies,
        exchange: listLines(lines, 'dead-letter-exchange').at(-1),
        key: resource.resolve(listLines(lines, 'dead-letter-routing-key').at(-1)?.node),
        hasDeliveryLimit: limitsDeliveries(types, limits, resource.read('rabbit_version')),
        ttl: findTtl(lines),
      };
    });
    this.#queues = new Map(queues.map((queue) => [queue.id, queue]));
    this.#exchanges = new Exchanges(list(kinds.exchange), list(kinds.binding), (name) => choose(name, ['exchange']));
    this.#byName = indexBy(queues, ({ name }) => name);
    this.#hops = new Map(queues.map((queue) => [queue, this.#listHops(queue)]));
    const returns = [...this.#hops]
      .flatMap(([one, hops]) => hops.flatMap(({ targets }) => targets.map((other) => [one, other] as const)))
      .flatMap(([one, other]) => [[one, other] as const, [other, one] as const])
      .filter(([delay, target]) => this.#isDelayQueue(delay, target));
    this.#delayQueues = indexBy(returns, ([, target]) => target.id);
  }

  /** The section of a resource. That of a queue gets the settings of its policies and the links of its route. */
  connect(resource: Resource): SettingsSection {
    const queue = this.#queues.get(resource.id);
    if (resource.section.kind === kinds.binding) {
      const origin = resource.read('source') ?? '';
      const links = link('exchange', this.#exchanges.listDeclarations(origin));
      return { ...resource.section, routing: { origin, key: this.#exchanges.findKey(resource) }, links };
    }
    if (queue === undefined) return resource.section;
    const { section, lines, policies, name, id, exchange } = queue;
    const delays = (this.#delayQueues.get(id) ?? []).map(([delay]) => delay);
    const deadLetters = this.#followDeadLetters(queue);
    const { derived, unread } = describeRetries(lines, delays);
    const applied = policies.filter(isRead).flatMap(({ policy }) => policy ?? []);
    const links = [
      ...(section.links ?? []),
      ...link('policy', applied),
      ...link('binding', this.#exchanges.listBindings(name)),
      ...link('retry', delays),
      ...deadLetters.links,
    ];
    unread.unshift(...(section.unread ?? []), ...deadLetters.unread);
    const ignored = policies.flatMap((each) => each.ignored ?? []);
    const lost = exchange ? undefined : ignored.find(({ setting }) => setting === 'dead-letter-exchange');
    if (lost) derived.push({ input: 'source.deadLetters', value: false, setting: lost.setting, place: lost.place });
    return markPartial({ ...section, derived, lines, links, unread, ignored }, !policies.every(isRead));
  }

  /** Without a key of its own, a dead letter keeps the one with which it arrived. */
  #forward({ exchange, key: own, resolve }: Queue, arrival: string): Hop {
    const [name, key] = [resolve(exchange?.node), own === undefined ? arrival : escapeKey(own)];
    if (name === undefined) return nowhere;
    const { queues, steps, isOpen } = this.#exchanges.route(name, key);
    const find = (some: Delivery['queues']): Queue[] => some.flatMap((each) => this.#byName.get(each.name) ?? []);
    const [targets, certain] = [find(queues), find(queues.filter(({ isCertain }) => isCertain))];
    return { key, steps, targets, certain, isOpen: isOpen || queues.some((each) => !this.#byName.has(each.name)) };
  }

  /** A queue without bindings is usually addressed by its name. Otherwise the code binds it, with any key. */
  #listHops(queue: Queue): readonly Hop[] {
    if (queue.exchange === undefined) return [];
    const keys = new Set(this.#exchanges.listBindings(queue.name).map((each) => this.#exchanges.findKey(each)));
    if (keys.size > 0 && queue.key === undefined) return [...keys].map((key) => this.#forward(queue, key));
    const byName = this.#forward(queue, queue.name ?? '#');
    return [byName.targets.length > 0 ? byName : this.#forward(queue, '#')];
  }

  /** If both queues have a TTL, the delay queue is the one with a name such as "retry", or else the shorter TTL. */
  #isDelayQueue(queue: Queue, target: Queue): boolean {
    const [own, other, isNamed] = [queue.ttl, target.ttl, isNamedForDelay(queue)];
    if (own === undefined || queue === target || (other && isNamedForDelay(target) && !isNamed)) return false;
    const leads = ({ targets }: Hop): boolean => targets.includes(target);
    const isByName = isNamed && !isNamedForDelay(target) && !isDeadLetterName(target.name);
    const returns = (hop: Hop): boolean => hop.targets.includes(queue) && leads(this.#forward(queue, hop.key));
    if (this.#hops.get(target)?.some(returns)) return isByName || other === undefined || own.seconds < other.seconds;
    return isByName && this.#hops.get(queue)?.some(leads) === true;
  }

  /** Follows dead letters to the queues that keep them. A queue that passes them on when they expire does not. */
  #trace(source: Queue, hop: Hop) {
    const [reached, certain] = [new Map(hop.targets.map((queue) => [queue, hop.key])), new Set(hop.certain)];
    const [keepers, passing] = [new Set<Queue>(), new Set<Queue>()];
    reached.delete(source);
    for (const [queue, key] of reached) {
      if (this.#isDelayQueue(source, queue)) return { end: uncertainQueue, keepers: [], reached: [queue] };
      const next = queue.ttl ? this.#forward(queue, key) : nowhere;
      if (next.targets.length === 0) keepers.add(queue);
      if (next.isOpen || next.targets.some((each) => each !== source)) passing.add(queue);
      if (certain.has(queue)) for (const each of next.certain) certain.add(each);
      if (next.targets.includes(source)) continue;
      for (const each of next.targets) if (!reached.has(each)) reached.set(each, next.key);
    }
    const life = findLongestLife([...keepers].filter((each) => certain.has(each)));
    const isRetried = !source.hasDeliveryLimit && certain.has(source) && reached.size > 0;
    // The broker drops a message that returns to the queue in which it reached the delivery limit.
    const isCycle = source.hasDeliveryLimit && keepers.size + passing.size === 0 && !hop.isOpen;
    const isSure = keepers.size > 0 ? life === findLongestLife([...keepers]) : isRetried || hop.targets.length === 0;
    const end = isDropped(hop) || isCycle ? noQueue : isSure ? undefined : uncertainQueue;
    const [waiting] = life === Infinity ? [] : passing;
    return { end, keepers: [...keepers], reached: [...reached.keys()], waiting };
  }

  #followDeadLetters(source: Queue): Required<Pick<SettingsSection, 'links' | 'unread'>> {
    const { exchange } = source;
    const hops = this.#hops.get(source) ?? [];
    const traces = hops.map((hop) => this.#trace(source, hop));
    const [steps, keepers] = [hops.flatMap((hop) => hop.steps), traces.flatMap((trace) => trace.keepers)];
    const policies = [source, ...traces.flatMap(({ reached }) => reached)].flatMap((queue) => queue.policies);
    const [links, unread] = [link('dead-letter step', steps), policies.flatMap((policy) => policy.unread ?? [])];
    if (traces.some(({ end }) => end === noQueue))
      return { links: [...links, { relation: 'dead letter', id: noQueue }], unread };
    const isUncertain = exchange ? traces.some(({ end }) => end === uncertainQueue) : unread.length > 0;
    const samples = hops.flatMap(({ key }) => listSampleKeys(key)).map((key) => this.#forward(source, key));
    links.push(...link('dead letter', keepers));
    if (isUncertain) links.push({ relation: 'dead letter', id: uncertainQueue });
    if (samples.some(isDropped)) links.push({ relation: 'some dead letters', id: noQueue });
    const report = (line: Line | undefined, reason: string, rest: Partial<UnreadSetting> = {}): unknown =>
      line && unread.push({ setting: line.label, place: line.place, reason, input: 'horizons.deadLetter', ...rest });
    const doubt = 'the files do not show that every dead letter stays in a queue';
    if (isUncertain) report(exchange, doubt, { input: 'source.deadLetters', hidesInput: true });
    if (hops.some(({ isOpen }) => isOpen)) report(exchange, 'the queue behind it was not found in these files');
    for (const { waiting } of traces) report(waiting?.ttl?.line, 'expired dead letters go on to another queue');
    return { links, unread };
  }
}

const isRead = ({ unread }: PolicyChoice): boolean => unread === undefined;

const link = (relation: string, targets: readonly Resource[]): Link[] =>
  [...new Set(targets)].map(({ id }) => ({ relation, id }));

/**
 * Records the longest TTL of a queue's delay queues as its retry delay, and reports the retry loop as unbounded. Each
 * pass through a delay queue resets the delivery count, so only the consumer's code can end the loop.
 */
function describeRetries(
  lines: readonly Line[],
  delays: readonly Queue[],
): { derived: Derived[]; unread: UnreadSetting[] } {
  const [longest] = delays.flatMap(({ ttl }) => ttl ?? []).toSorted((one, other) => other.seconds - one.seconds);
  if (longest === undefined) return { derived: [], unread: [] };
  const { label: setting, place } = longest.line;
  const isDelayKnown = !Number.isNaN(longest.seconds) && listLines(lines, 'delayed-retry-min').length === 0;
  const reason = 'it returns messages to their queue, and only the consumer code limits how often';
  return {
    derived: isDelayKnown ? [{ input: 'source.retryDelays', value: [longest.seconds], setting, place }] : [],
    unread: [{ setting: 'the end of a retry loop', place, reason, input: 'horizons.redelivery' }],
  };
}

/**
 * If applications declare their own queues, the files have only policies and perhaps dead-letter queues. Each policy
 * then stands for its queues, as does one that the user selects.
 */
function promotePolicies(resources: readonly Resource[], requested: readonly string[]): readonly Resource[] {
  const queues = resources.filter(({ section }) => section.kind === rabbitmqQueueKind);
  const hosts = new Set(queues.flatMap(({ name, host }) => (isDeadLetterName(name) ? [] : host)));
  const names = new Set(queues.flatMap(({ section }) => listOwnNames(section)));
  return resources.flatMap((resource): readonly Resource[] => {
    const { section, id, host, read } = resource;
    const isSelected = listOwnNames(section).some((name) => requested.includes(name) && !names.has(name));
    if (section.kind !== kinds.policy || read('apply-to') === 'exchanges' || (hosts.has(host) && !isSelected))
      return [resource];
    const { client: _format, ...rest } = section;
    const lines = listDefinition(resource);
    const reason = explainSkipping(lines, read('apply-to'));
    const unread = [
      ...(section.unread ?? []),
      ...(reason ? [{ setting: 'a policy', place: section.place, reason }] : []),
    ];
    const queue = { ...rest, kind: rabbitmqQueueKind, lines, links: link('policy', [resource]), unread };
    return [resource, { ...resource, section: queue, id: `${id} queues`, name: undefined }];
  });
}

/** @param requested the names that the user selected with `PATH#NAME` */
export function connectRabbitmq(
  sections: readonly SettingsSection[],
  mentions: readonly QueueMention[],
  requested: readonly string[],
): readonly SettingsSection[] {
  const resources = promotePolicies(listResources(sections), requested);
  if (resources.length === 0) return sections;
  const servers = sections.filter(({ kind }) => kind === rabbitmqServerKind).flatMap(({ lines }) => lines);
  const serverType = textOf(findLine(servers, 'default_queue_type')?.node);
  const [byHost, hosts] = [indexBy(resources, ({ host }) => host), new Map<string, VirtualHost>()];
  const { listReaders, linkConsumer } = indexReaders(mentions, resources);
  const connected = resources.map((resource): SettingsSection => {
    const { section, id, host, stage } = resource;
    const key = `${host}\n${stage}`;
    const own =
      hosts.get(key) ??
      new VirtualHost(
        (byHost.get(host) ?? []).filter((each) => isDeployedIn(each, stage)),
        serverType,
      );
    hosts.set(key, own);
    return { ...own.connect(resource), ids: [...section.ids, id], readers: listReaders(resource) };
  });
  const replaced = new Set(resources.map(({ section }) => section));
  return [...sections.filter((section) => !replaced.has(section)).map(linkConsumer), ...connected];
}
