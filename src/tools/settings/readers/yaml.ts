import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node as Parsed,
  parseAllDocuments,
} from 'yaml';
import {
  NodeLimit,
  maxNestingDepth,
  type SettingEntry,
  mapping,
  type Node,
  type Place,
  rejectFile,
  scalar,
} from '../tree.ts';

const fenceMessage = 'contains a Markdown code fence; keep only the lines inside it';

/** Parses YAML, including multiple documents, aliases, merge keys and CloudFormation tags such as `!Ref`. */
export function readYaml(text: string, file: string): readonly Node[] {
  rejectDeepNesting(text, file);
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(text, {
    lineCounter,
    logLevel: 'silent',
    prettyErrors: false,
    uniqueKeys: false,
    strict: false,
  });
  const nodeLimit = new NodeLimit(file);
  if (!Array.isArray(documents)) return [];
  return documents.flatMap((document): Node[] => {
    // Build placeholders such as `@project.version@` are invalid YAML until they are substituted, so that error is
    // ignored.
    const error = document.errors.find(({ code }) => code !== 'BAD_SCALAR_START');
    if (error !== undefined) {
      const fence = text.search(/^(?:```|~~~)/m);
      if (fence >= 0) rejectFile({ file, line: lineCounter.linePos(fence).line }, fenceMessage);
      rejectFile(
        { file, line: lineCounter.linePos(error.pos[0]).line },
        error.code === 'TAB_AS_INDENT' ? 'is indented with a tab; YAML requires spaces' : 'is not valid YAML',
      );
    }
    if (document.contents === null) return [];
    return [new TreeBuilder(document, file, lineCounter, nodeLimit).convertNode(document.contents, 0)];
  });
}

class TreeBuilder {
  readonly #document: Document;
  readonly #file: string;
  readonly #lines: LineCounter;
  readonly #nodeLimit: NodeLimit;

  constructor(document: Document, file: string, lines: LineCounter, nodeLimit: NodeLimit) {
    this.#document = document;
    this.#file = file;
    this.#lines = lines;
    this.#nodeLimit = nodeLimit;
  }

  convertNode(parsed: Parsed, depth: number): Node {
    const place = this.#placeOf(parsed);
    this.#nodeLimit.spend(place.line, depth);
    if (isAlias(parsed)) {
      const target = parsed.resolve(this.#document);
      return target === undefined ? scalar(null, place) : this.convertNode(target, depth + 1);
    }
    const untagged = this.#convertUntagged(parsed, place, depth);
    const tag = parsed.tag;
    if (tag === undefined || !tag.startsWith('!') || tag.startsWith('!!')) return untagged;
    const operands = untagged.kind === 'list' ? untagged.items : [untagged];
    return { kind: 'expression', operation: `call ${tag.slice(1)}`, path: [], operands, place };
  }

  #convertUntagged(parsed: Parsed, place: Place, depth: number): Node {
    if (isSeq(parsed)) {
      const items = parsed.items.flatMap((item) => (isYamlNode(item) ? [this.convertNode(item, depth + 1)] : []));
      return { kind: 'list', items, place };
    }
    if (isMap(parsed)) {
      const entries = parsed.items.flatMap(({ key, value }) => this.#convertEntry(key, value, place, depth));
      return mapping(entries, place);
    }
    if (!isScalar(parsed)) return scalar(null, place);
    const { value, source } = parsed;
    if (parsed.type === 'PLAIN' && /^[a-z][\w.-]*:\u00A0\S+$/.test(source ?? ''))
      rejectFile(place, 'has a no-break space after a key; replace it with a space');
    if (typeof value === 'bigint') return scalar(Number(value), place);
    // Most programs still read YAML 1.1, where 1_000 is a number.
    if (parsed.type === 'PLAIN' && /^[-+]?\d+(?:_\d+)+$/.test(source ?? ''))
      return scalar(Number(source?.replaceAll('_', '')), place);
    if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string')
      return scalar(value, place);
    return scalar(value === null ? null : (source ?? null), place);
  }

  /**
   * Converts one key and value. The merge key `<<` expands to the entries of the merged mappings. The last duplicate of
   * a key applies, so the mappings are reversed to give the first one precedence.
   */
  #convertEntry(key: unknown, value: unknown, place: Place, depth: number): readonly SettingEntry[] {
    const keyPlace = isYamlNode(key) ? this.#placeOf(key) : place;
    const name = isScalar(key) ? String(key.value) : '';
    const child = isYamlNode(value) ? this.convertNode(value, depth + 1) : scalar(null, keyPlace);
    if (name !== '<<') return [{ key: name, place: keyPlace, value: child }];
    const merged = child.kind === 'list' ? child.items : [child];
    return merged.toReversed().flatMap((node) => (node.kind === 'mapping' ? node.entries : []));
  }

  #placeOf(parsed: Parsed): Place {
    const offset = parsed.range?.[0];
    return { file: this.#file, line: offset === undefined ? 1 : this.#lines.linePos(offset).line };
  }
}

const isYamlNode = (value: unknown): value is Parsed =>
  isScalar(value) || isMap(value) || isSeq(value) || isAlias(value);

/** Rejects deep indentation and brackets before parsing, because they could overflow the recursive parser's stack. */
function rejectDeepNesting(text: string, file: string): void {
  let brackets = 0;
  for (const [index, line] of text.split('\n').entries()) {
    const dashes = /^[\s-]*/.exec(line)?.[0] ?? '';
    brackets += (line.match(/[[{]/g)?.length ?? 0) - (line.match(/[\]}]/g)?.length ?? 0);
    const indents = dashes.replaceAll(/[^-]/g, '').length;
    if (indents > maxNestingDepth && !/^-{3,}\s*$/.test(line.trim()))
      rejectFile({ file, line: index + 1 }, `nests deeper than ${maxNestingDepth} levels`);
    if (dashes.length > 20 * maxNestingDepth || brackets > maxNestingDepth) {
      rejectFile({ file, line: index + 1 }, `nests deeper than ${maxNestingDepth} levels`);
    }
    const flow = line.match(/^[\s[{]*/)?.[0].replaceAll(/\s/g, '').length ?? 0;
    if (flow > maxNestingDepth) rejectFile({ file, line: index + 1 }, `nests deeper than ${maxNestingDepth} levels`);
  }
}
