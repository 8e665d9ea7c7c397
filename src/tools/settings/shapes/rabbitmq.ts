import { kindById, type SettingsSection, sectionOf } from '../section.ts';
import { at, entriesOf, itemsOf, mapping, type Node, type SettingEntry, textOf } from '../tree.ts';

/** Whether a document is an export of RabbitMQ's definitions. */
export const isDefinitions = (document: Node): boolean =>
  (at(document, 'queues')?.kind === 'list' || at(document, 'policies')?.kind === 'list') &&
  (at(document, 'policies') !== undefined ||
    at(document, 'vhosts') !== undefined ||
    at(document, 'rabbit_version') !== undefined ||
    at(document, 'exchanges') !== undefined);

/** The queues of an export, each with its arguments and with the policy that holds for it. */
export function definitionSections(document: Node): readonly SettingsSection[] {
  const kind = kindById('rabbitmq-queue');
  if (kind === undefined) return [];
  const policies = itemsOf(at(document, 'policies'));
  const operator = itemsOf(at(document, 'operator_policies'));
  const queues = itemsOf(at(document, 'queues'));
  const version = entriesOf(document).filter(({ key }) => /^rabbit(?:mq)?_version$/.test(key));
  const isForFailures = deadLetterQueues(document);
  const bound = queues.filter((queue) => !isForFailures(textOf(at(queue, 'name')) ?? ''));
  const all = bound.map((queue): SettingsSection => {
    const typed = typeEntries(queue, document);
    const type = textOf(at(queue, 'arguments', 'x-queue-type')) ?? textOf(typed.at(-1)?.value) ?? 'classic';
    const rules = [policies, operator].flatMap((list) => entriesOf(at(policyOf(queue, type, list), 'definition')));
    // Arguments come after the policy: where no limit decides, they win.
    const body = mapping([...version, ...typed, ...rules, ...entriesOf(at(queue, 'arguments'))], queue.place);
    return sectionOf(kind, body, { name: textOf(at(queue, 'name')), client: 'definitions', place: queue.place });
  });
  if (queues.length > 0) return all;
  return policies.flatMap((policy): SettingsSection[] => {
    const definition = at(policy, 'definition');
    const name = textOf(at(policy, 'name'));
    if (definition?.kind !== 'mapping' || textOf(at(policy, 'apply-to')) === 'exchanges') return [];
    return [sectionOf(kind, definition, { name, client: 'definitions', place: definition.place })];
  });
}

/** What gives the type of a queue besides its arguments, weakest first: its virtual host's default, then its own field. */
function typeEntries(queue: Node, document: Node): readonly SettingEntry[] {
  const vhost = itemsOf(at(document, 'vhosts')).find((each) => textOf(at(each, 'name')) === textOf(at(queue, 'vhost')));
  return [at(vhost, 'metadata'), vhost, queue]
    .flatMap((node) => entriesOf(node))
    .filter(({ key }) => key === 'default_queue_type' || key === 'type');
}

/** Which queues of an export keep what failed, behind a dead-letter exchange: they are not what consumers read. */
function deadLetterQueues(document: Node): (name: string) => boolean {
  const definitions = itemsOf(at(document, 'policies')).map((policy) => at(policy, 'definition'));
  const sources = [...itemsOf(at(document, 'queues')).map((each) => at(each, 'arguments')), ...definitions];
  const said = (word: string): ReadonlySet<string> =>
    new Set(
      sources.flatMap(
        (each) => textOf(at(each, `x-dead-letter-${word}`)) ?? textOf(at(each, `dead-letter-${word}`)) ?? [],
      ),
    );
  const exchanges = said('exchange');
  const keys = said('routing-key');
  const bound = new Map<string, boolean>();
  for (const binding of itemsOf(at(document, 'bindings'))) {
    const name = textOf(at(binding, 'destination')) ?? '';
    bound.set(name, bound.get(name) !== false && exchanges.has(textOf(at(binding, 'source')) ?? ''));
  }
  return (name) => (exchanges.has('') && keys.has(name)) || bound.get(name) === true;
}

const appliesTo = {
  queues: true,
  all: true,
  quorum_queues: 'quorum',
  classic_queues: 'classic',
  streams: 'stream',
} as const;

/** The policy with the highest priority whose pattern matches; there is at most one. */
function policyOf(queue: Node, type: string, policies: readonly Node[]): Node | undefined {
  const name = textOf(at(queue, 'name')) ?? '';
  const matching = policies.filter((policy) => {
    const target = Object.entries(appliesTo).find(([word]) => word === (textOf(at(policy, 'apply-to')) ?? 'all'))?.[1];
    const vhost = textOf(at(policy, 'vhost'));
    if (target === undefined || (target !== true && target !== type)) return false;
    return (
      (vhost === undefined || vhost === textOf(at(queue, 'vhost'))) &&
      matches(textOf(at(policy, 'pattern')) ?? '', name)
    );
  });
  const priority = (policy: Node): number => Number(textOf(at(policy, 'priority')) ?? 0);
  return matching.toSorted((left, right) => priority(right) - priority(left))[0];
}

/** Patterns of a file are not to be trusted with time: only short ones without nested repetition are tried. */
function matches(pattern: string, name: string): boolean {
  if (pattern.length > 200 || name.length > 255 || /[+*}]\)?[+*{]|\([^)]*[+*][^)]*\)[+*{]/.test(pattern)) return false;
  try {
    return new RegExp(pattern).test(name);
  } catch {
    return false;
  }
}
