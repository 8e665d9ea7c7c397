import { type Node, type Place, scalar, type SettingEntry, textOf, traceUnresolved, unresolved } from '../tree.ts';
import { inheritDefaults, markDefault, readFallback } from '../variables/defaults.ts';

const deepest = 20;

/** A value of Spring with its placeholders filled: from other keys, or from the default behind the colon. */
export function springText(node: Node, values: ReadonlyMap<string, SettingEntry>): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => springText(item, values)) };
  if (node.kind !== 'scalar' || typeof node.value !== 'string') return node;
  if (/^@[\w.-]+@$/.test(node.value))
    return traceUnresolved(unresolved(`${node.value} is substituted at build time`, node.place), [node]);
  if (!node.value.includes('${')) return node;
  const result = filled(
    node.value,
    node.place,
    (name, fallback, depth) => {
      if (name.startsWith('random.')) return scalar(`<${name}>`, node.place);
      const entry = values.get(name);
      if (entry?.value.kind === 'unresolved') return entry.value;
      const text = textOf(entry?.value);
      if (entry !== undefined && text !== undefined && depth < deepest) {
        // An environment variable overrides a packaged property too.
        return markDefault(
          scalar(text, entry.value.place, entry.place),
          'environment',
          name.toUpperCase().replaceAll(/[.-]/g, '_'),
        );
      }
      return readFallback(name, fallback, node.place);
    },
    /:/,
  );
  // The text can itself come from the values of a chart.
  return traceUnresolved(result, [node, result]);
}

/** What a variable is, given its name and the default written beside it. */
export type LookUp = (name: string, fallback: string | undefined, depth: number) => Node | undefined;

/**
 * Fills `${name}` and `${name:default}` from the inside out. A variable that nobody gives, or that needs itself, leaves
 * the whole value open; the reason names the variable and not its text.
 */
export function filled(text: string, place: Place, lookUp: LookUp, separator: RegExp): Node {
  const used: (Node | undefined)[] = [];
  const result = substitute(text, place, lookUp, separator, used);
  return traceUnresolved(result, [scalar(text, place), ...used]);
}

/** @param used receives the value of each variable */
function substitute(text: string, place: Place, lookUp: LookUp, separator: RegExp, used: (Node | undefined)[]): Node {
  let rest = text;
  let from: Place | undefined;
  const missing: string[] = [];
  for (let depth = 0; depth <= deepest * 2; depth += 1) {
    const found = /\$\{([^${}]*)\}/.exec(rest);
    if (found === null) break;
    const inner = found[1] ?? '';
    const cut = separator.exec(inner);
    const name = (cut === null ? inner : inner.slice(0, cut.index)).trim();
    const fallback = cut === null ? undefined : unquoted(inner.slice(cut.index + cut[0].length).trim());
    const value = lookUp(name, fallback, depth);
    used.push(value);
    if (value === undefined || depth === deepest * 2) missing.push(name);
    if (value?.kind === 'unresolved') return { ...value, place };
    if (value !== undefined && value.kind !== 'scalar')
      return found[0] === rest ? value : unresolved('interpolates a list or map into a string', place);
    if (value?.kind === 'scalar' && value.from !== undefined) from = value.from;
    const word = value?.kind === 'scalar' ? String(value.value) : `<${name}>`;
    if (found[0] === rest && value?.kind === 'scalar' && !/\$\{/.test(word)) {
      return inheritDefaults(scalar(value.value, place, value.from), used);
    }
    rest = rest.replace(found[0], () => word);
    if (rest.length > 10_000) return unresolved('expands to a value that is too large', place);
  }
  if (/\$\{/.test(rest)) return unresolved('circular variable reference', place, missing);
  const pseudo = [...rest.matchAll(/<([\w.-]+)>/g)].map(([, name = '']) => name);
  if (missing.length > 0) {
    return unresolved(`${missing.map(nameOnly).join(', ')} is not set in these files`, place, [...missing, ...pseudo]);
  }
  return inheritDefaults(scalar(rest, place, from), used);
}

const unquoted = (text: string): string => text.replace(/^'(.*)'$|^"(.*)"$/, '$1$2');

/** A variable's name is shown; anything behind it is not. */
export const nameOnly = (name: string): string => /^[\w./~:-]{1,80}$/.exec(name)?.[0] ?? 'a variable';
