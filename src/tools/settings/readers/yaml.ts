import {
  Composer,
  type CST,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node as Parsed,
  Parser,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { settingsKinds } from '../../../systems/settings-registry.ts';
import { mayGroupThousands } from '../parse-value.ts';
import {
  entriesOf,
  itemsOf,
  mapping,
  maxNestingDepth,
  type Node,
  NodeLimit,
  normalizeSettingName,
  type Place,
  rejectFile,
  scalar,
  type SettingEntry,
  type SettingMapping,
  listUnassigned,
  traceUnresolved,
  unresolved,
} from '../tree.ts';

const fenceMessage = 'contains a Markdown code fence; keep only the lines inside it';

/** Parses YAML, including multiple documents, aliases, merge keys and CloudFormation tags such as `!Ref`. */
export function readYaml(text: string, file: string): readonly Node[] {
  const lines = new LineCounter();
  const placeAt = (offset: number): Place => ({ file, line: lines.linePos(offset).line });
  const composer = new Composer({ logLevel: 'silent', uniqueKeys: false, strict: false });
  const nodeLimit = new NodeLimit(file);
  return [...composer.compose(parseTokens(text, lines, placeAt))].flatMap((document): Node[] => {
    // Build placeholders such as `@project.version@` are invalid YAML until they are substituted, so that error is
    // ignored.
    const error = document.errors.find(({ code }) => code !== 'BAD_SCALAR_START');
    if (error !== undefined) {
      const fence = text.search(/^(?:```|~~~)/m);
      if (fence >= 0) rejectFile(placeAt(fence), fenceMessage);
      rejectFile(
        placeAt(error.pos[0]),
        error.code === 'TAB_AS_INDENT' ? 'is indented with a tab; YAML requires spaces' : 'is not valid YAML',
      );
    }
    if (document.contents === null) return [];
    const isForKubernetes = /values[^/]*$/.test(file) || (isMap(document.contents) && document.has('apiVersion'));
    return [new TreeBuilder(placeAt, nodeLimit, isForKubernetes).convertNode(document.contents, 0)];
  });
}

/** Runs the parser token by token, to stop it before deep nesting overflows the call stack. */
function* parseTokens(text: string, lines: LineCounter, placeAt: (offset: number) => Place): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    // The stack also holds the document and the current scalar.
    if (parser.stack.length > maxNestingDepth + 2)
      rejectFile(placeAt(parser.offset), `nests deeper than ${maxNestingDepth} levels`);
  }
  yield* parser.end();
}

/**
 * Converts one document. The package's own conversion is no substitute: it drops line numbers and repeated keys, and
 * its time is quadratic in the number of aliases.
 */
class TreeBuilder {
  readonly #placeAt: (offset: number) => Place;
  readonly #nodeLimit: NodeLimit;
  readonly #isForKubernetes: boolean;
  /** The latest node of each anchor. */
  readonly #anchors = new Map<string, Parsed>();
  /** An alias keeps its first target when its parent is repeated, even if the anchor has been redefined since. */
  readonly #targets = new Map<Parsed, Parsed>();
  readonly #anchored = new Set<Parsed>();

  constructor(placeAt: (offset: number) => Place, nodeLimit: NodeLimit, isForKubernetes: boolean) {
    this.#isForKubernetes = isForKubernetes;
    this.#placeAt = placeAt;
    this.#nodeLimit = nodeLimit;
  }

  convertNode(parsed: Parsed, depth: number): Node {
    const place = this.#placeAt(parsed.range?.[0] ?? 0);
    this.#nodeLimit.spend(place.line, depth);
    const target = this.#resolve(parsed, place);
    if (target !== parsed) return this.convertNode(target, depth + 1);
    const untagged = this.#convertUntagged(parsed, place, depth);
    const tag = parsed.tag;
    if (tag === undefined || !tag.startsWith('!') || tag.startsWith('!!')) return untagged;
    return { kind: 'expression', operation: `call ${tag.slice(1)}`, path: [], operands: itemsOf(untagged), place };
  }

  /** Returns the target of an alias, or else the node itself. It must see the nodes in the order of the document. */
  #resolve(parsed: Parsed, place: Place): Parsed {
    if (!isAlias(parsed)) {
      if (parsed.anchor !== undefined && !this.#anchored.has(parsed)) {
        this.#anchors.set(parsed.anchor, parsed);
        this.#anchored.add(parsed);
      }
      return parsed;
    }
    const target =
      this.#targets.get(parsed) ??
      this.#anchors.get(parsed.source) ??
      rejectFile(place, 'has an alias whose anchor is not defined above it');
    this.#targets.set(parsed, target);
    return target;
  }

  #convertUntagged(parsed: Parsed, place: Place, depth: number): Node {
    if (isSeq(parsed)) {
      const items = parsed.items.flatMap((item) => (isNode(item) ? [this.convertNode(item, depth + 1)] : []));
      return { kind: 'list', items, place };
    }
    if (isMap(parsed)) {
      const entries = this.#convertEntries(parsed, place, depth);
      return mapping(applyMergeKeys(this.#isForKubernetes ? doubtKeysBeforeMerge(entries) : entries), place);
    }
    if (!isScalar(parsed)) return scalar(null, place);
    return (depth === 0 ? this.#readUnsplit(parsed, 0) : undefined) ?? convertScalar(parsed, place);
  }

  #convertEntries({ items }: YAMLMap, parent: Place, depth: number): readonly SettingEntry[] {
    return items.flatMap(({ key, value }) => {
      const place = isNode(key) ? this.#placeAt(key.range?.[0] ?? 0) : parent;
      const name = isNode(key) ? this.#resolve(key, place) : undefined;
      const unsplit = value === null ? this.#readUnsplit(key, 0) : undefined;
      if (unsplit !== undefined) return unsplit.entries;
      return {
        // Under a %YAML 1.1 directive, the value of a merge key is a symbol.
        key: isScalar(name) ? String(typeof name.value === 'symbol' ? name.source : name.value) : '',
        place,
        value:
          this.#readUnsplit(value, place.line) ??
          (isNode(value) ? this.convertNode(value, depth + 1) : scalar(null, place)),
        ...(depth === 0 && isMap(value) && value.anchor !== undefined && { isTemplate: true }),
      };
    });
  }

  /**
   * Marks the settings in a text such as `max-poll-records:1200` as unread. Without the space, YAML sees no key.
   * @param keyLine the line of the parent's key, on which such a text is an ordinary value
   */
  #readUnsplit(parsed: unknown, keyLine: number): SettingMapping | undefined {
    if (!isScalar(parsed) || parsed.type !== 'PLAIN' || !/^[a-z][\w.-]* ?[:=](?!\u00A0)/i.test(parsed.source ?? ''))
      return undefined;
    const place = this.#placeAt(parsed.range?.[0] ?? 0);
    const entries = listUnassigned(
      parsed.source ?? '',
      /(?<!\S)[a-z][\w.-]*(?= ?[:=])/gi,
      place,
      'YAML needs a colon and a space after a key',
    );
    return place.line > keyLine && entries.some(({ key }) => isSettingName(key)) ? mapping(entries, place) : undefined;
  }
}

/** Tells a key from the start of a value such as `localhost:9092`. Either may have a prefix that the other lacks. */
function isSettingName(key: string): boolean {
  const written = normalizeSettingName(key);
  return settingsKinds.some(({ settings }) =>
    settings.some(({ names }) =>
      names.some((name) => written.endsWith(normalizeSettingName(name)) || name.endsWith(`.${key}`)),
    ),
  );
}

/**
 * Replaces `<<` with those entries of its mappings whose keys are not set yet. A mapping's own key wins wherever it
 * stands, an earlier merged mapping wins over a later one, and values are never combined.
 */
function applyMergeKeys(entries: readonly SettingEntry[]): readonly SettingEntry[] {
  const keys = new Set(entries.map(({ key }) => key));
  if (!keys.has('<<')) return entries;
  return entries.flatMap((entry) => {
    if (entry.key !== '<<') return entry;
    return itemsOf(entry.value).flatMap((merged) => {
      const added = entriesOf(merged).filter(({ key }) => !keys.has(key));
      for (const { key } of added) keys.add(key);
      return added;
    });
  });
}

/** Against the specification, the YAML library of Helm lets `<<` override the keys above it. */
function doubtKeysBeforeMerge(entries: readonly SettingEntry[]): readonly SettingEntry[] {
  const last = entries.findLastIndex(({ key }) => key === '<<');
  if (last <= 0) return entries;
  const merged = entries.flatMap(({ key, value }) => (key === '<<' ? itemsOf(value).flatMap(entriesOf) : []));
  const keys = new Set(merged.map(({ key }) => key));
  const why = 'Helm and Kubernetes may override it with the merge key below it; move `<<` to the top of the mapping';
  return entries.map((entry, index) =>
    index < last && keys.has(entry.key)
      ? { ...entry, value: traceUnresolved(unresolved(why, entry.place), [entry.value]) }
      : entry,
  );
}

function convertScalar({ value, source = '', type }: Scalar, place: Place): Node {
  if (type === 'PLAIN') {
    if (/^[a-z][\w.-]*:\u00A0\S+$/.test(source))
      rejectFile(place, 'has a no-break space after a key; replace it with a space');
    // Most programs still read YAML 1.1, where 1_000 is a number and 0100 is 64.
    if (/^0+[1-7][0-7]+$/.test(source))
      return unresolved('some programs read a number with a leading zero as octal', place);
    if (mayGroupThousands(source)) return scalar(source, place);
    if (/^[-+]?\d+(?:_\d+)+$/.test(source)) return scalar(Number(source.replaceAll('_', '')), place);
  }
  if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string') return scalar(value, place);
  return scalar(value === null ? null : source, place);
}
