// Routes a message through RabbitMQ's exchanges and bindings.
import { defaultExchange, takesAll, takesSome, toKeyPattern } from '../../../systems/routing-keys.ts';
import { indexBy, isEmpty } from '../tree.ts';
import type { PolicyChoice } from './rabbitmq-policies.ts';
import { isKnown, type Resource } from './rabbitmq-resources.ts';

/** Where a message goes. */
export interface Delivery {
  /** The queues that it can reach. It reaches a certain one whatever its headers, and whichever key it has. */
  readonly queues: readonly { readonly name: string; readonly isCertain: boolean }[];
  /** The exchanges and bindings that it passes. */
  readonly steps: readonly Resource[];
  /** It also reaches an exchange whose bindings the files do not show. */
  readonly isOpen: boolean;
}

const readKey = (binding: Resource): string => binding.read('routing_key') ?? '';

const isLiteral = (key: string): boolean => isKnown(key) && !/[*#]/.test(key);

const leadsToExchange = (binding: Resource): boolean => binding.read('destination_type') === 'exchange';

const deliverTo = (name: string): Delivery => ({ queues: [{ name, isCertain: true }], steps: [], isOpen: false });

/** The exchanges and bindings of one virtual host. */
export class Exchanges {
  readonly #declared: ReadonlyMap<string | undefined, readonly Resource[]>;
  readonly #bySource: ReadonlyMap<string | undefined, readonly Resource[]>;
  /** By source and key. All bindings of a source that have a pattern share the key `*`. */
  readonly #byKey: ReadonlyMap<string | undefined, readonly Resource[]>;
  readonly #byQueue: ReadonlyMap<string | undefined, readonly Resource[]>;
  readonly #hasUnknownSource: boolean;
  readonly #choosePolicy: (name: string) => PolicyChoice;

  constructor(
    exchanges: readonly Resource[],
    bindings: readonly Resource[],
    choosePolicy: (name: string) => PolicyChoice,
  ) {
    this.#declared = indexBy(exchanges, ({ name }) => name);
    this.#bySource = indexBy(bindings, ({ read }) => read('source'));
    this.#byKey = indexBy(
      bindings,
      (each) => `${each.read('source')}\n${isLiteral(readKey(each)) ? readKey(each) : '*'}`,
    );
    this.#byQueue = indexBy(
      bindings.filter((each) => !leadsToExchange(each)),
      ({ read }) => read('destination'),
    );
    this.#hasUnknownSource = [...this.#bySource.keys()].some(
      (name) => !isKnown(name) && (name === undefined || !this.#declared.has(name)),
    );
    this.#choosePolicy = choosePolicy;
  }

  listDeclarations(name: string | undefined): readonly Resource[] {
    return this.#declared.get(name) ?? [];
  }

  listBindings(queue: string | undefined): readonly Resource[] {
    return queue === undefined ? [] : (this.#byQueue.get(queue) ?? []);
  }

  /** The pattern of the keys of the messages that pass a binding. */
  findKey(binding: Resource): string {
    return toKeyPattern(this.#guessType(binding.read('source') ?? ''), readKey(binding));
  }

  /** @param key the pattern of the message's routing key */
  route(name: string, key: string, seen = new Set<string>()): Delivery {
    if (name === defaultExchange) return deliverTo(key);
    if (seen.has(name)) return { queues: [], steps: [], isOpen: false };
    seen.add(name);
    const [declared, type, bindings] = [this.listDeclarations(name), this.#findType(name), this.#match(name, key)];
    const ways = bindings.map((binding) => {
      const [destination = '', own] = [binding.read('destination'), readKey(binding)];
      const hasArguments = binding.section.lines.some((line) => /^arguments\b/.test(line.name) && !isEmpty(line.node));
      const way = leadsToExchange(binding) ? this.route(destination, key, seen) : deliverTo(destination);
      return { ...way, isTaken: takesAll(type, { key: own, hasArguments }, isKnown(key) || key === own ? key : '#') };
    });
    const isTaken = ways.some((way) => way.isTaken);
    const { policy, unread } = isTaken ? {} : this.#choosePolicy(name);
    const alternate =
      declared[0]?.read('arguments.alternate-exchange') ?? policy?.read('definition.alternate-exchange');
    if (!isTaken && alternate !== undefined)
      ways.push({ ...this.route(alternate, key, seen), isTaken: ways.length === 0 });
    const isShown = declared.length > 0 || (type !== undefined && this.#bySource.has(name));
    const isHidden = bindings.length === 0 && (!isShown || this.#hasUnknownSource);
    return {
      queues: ways.flatMap((way) => way.queues.map((each) => (way.isTaken ? each : { ...each, isCertain: false }))),
      steps: [...declared, ...bindings, ...ways.flatMap(({ steps }) => steps)],
      isOpen: unread !== undefined || isHidden || ways.some(({ isOpen }) => isOpen),
    };
  }

  #match(name: string, key: string): readonly Resource[] {
    const [type, all] = [this.#guessType(name), this.#bySource.get(name) ?? []];
    if (!isKnown(key) || (type !== 'direct' && type !== 'topic')) return all;
    const candidates = isLiteral(key) ? [key, '*'].flatMap((each) => this.#byKey.get(`${name}\n${each}`) ?? []) : all;
    return candidates.filter((binding) => !isKnown(readKey(binding)) || takesSome(type, readKey(binding), key));
  }

  #findType(name: string): string | undefined {
    const [exchange] = this.listDeclarations(name);
    return exchange ? (exchange.read('type') ?? 'direct') : /^amq\.(direct|fanout|headers|topic)$/.exec(name)?.[1];
  }

  /** An undeclared exchange matches at least what a topic exchange does, or everything if no binding has a key. */
  #guessType(name: string): string {
    return (
      this.#findType(name) ?? (this.#bySource.get(name)?.some((each) => readKey(each) !== '') ? 'topic' : 'fanout')
    );
  }
}
