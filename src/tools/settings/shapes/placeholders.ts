// Expands `${name}` placeholders in configuration values. If a value cannot be expanded, the result is an `unresolved`
// node with the reason. `traceUnresolved` attaches the text that it came from, so that an edit there can be detected.
import { type Node, type Place, scalar, textOf, traceUnresolved, unresolved } from '../tree.ts';
import { inheritDefaults, markDefault, readFallback } from '../variables/defaults.ts';
import type { PropertyLookup } from './spring-properties.ts';

/** Limits the substitutions in one value, so that a circular reference ends. */
const maxDepth = 20;

/** Expands Spring's `${key:default}` placeholders from the application's other properties, or else from the default. */
export function expandSpringValue(node: Node, lookUp: PropertyLookup): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => expandSpringValue(item, lookUp)) };
  if (node.kind !== 'scalar' || typeof node.value !== 'string') return node;
  if (/^@[\w.-]+@$/.test(node.value))
    return traceUnresolved(unresolved(`${node.value} is substituted at build time`, node.place), [node]);
  if (!node.value.includes('${')) return node;
  const result = substitutePlaceholders(
    node.value,
    node.place,
    (name, fallback, depth) => {
      if (name.startsWith('random.')) return scalar(`<${name}>`, node.place);
      const entry = lookUp(name);
      if (entry?.value.kind === 'unresolved') return entry.value;
      if (entry?.value.kind === 'scalar') {
        if (depth >= maxDepth) return undefined;
        // An environment variable can override a packaged property, so record the value as that variable's default.
        return markDefault(
          inheritDefaults(scalar(textOf(entry.value) ?? '', entry.value.place, entry.place), [entry.value]),
          'environment',
          name.toUpperCase().replaceAll(/[.-]/g, '_'),
        );
      }
      return readFallback(name, fallback, node.place);
    },
    /:/,
  );
  // Also record the original node, because its text may come from the values of a Helm chart.
  return traceUnresolved(result, [node, result]);
}

/**
 * Returns the value of a variable, or undefined if it is not set. `fallback` is the default in the placeholder, and
 * `depth` is the number of substitutions so far.
 */
export type VariableLookup = (name: string, fallback: string | undefined, depth: number) => Node | undefined;

/**
 * Expands `${name}` and `${name:default}`, innermost first. `separator` matches what separates a name from its default.
 * A missing or circular variable makes the whole value unresolved. The reason names the variable but never quotes a
 * value, because values may be secret.
 */
export function substitutePlaceholders(text: string, place: Place, lookUp: VariableLookup, separator: RegExp): Node {
  const dependencies: (Node | undefined)[] = [];
  const trace = (result: Node): Node => traceUnresolved(result, [scalar(text, place), ...dependencies]);
  let currentText = text;
  let from: Place | undefined;
  const missingNames: string[] = [];
  for (let depth = 0; depth <= maxDepth * 2; depth += 1) {
    const match = /\$\{([^${}]*)\}/.exec(currentText);
    if (match === null) break;
    const placeholder = match[1] ?? '';
    const separatorMatch = separator.exec(placeholder);
    const name = (separatorMatch === null ? placeholder : placeholder.slice(0, separatorMatch.index)).trim();
    const fallback =
      separatorMatch === null
        ? undefined
        : stripQuotes(placeholder.slice(separatorMatch.index + separatorMatch[0].length).trim());
    const value = lookUp(name, fallback, depth);
    dependencies.push(value);
    if (value === undefined || depth === maxDepth * 2) missingNames.push(name);
    if (value?.kind === 'unresolved') return trace({ ...value, place });
    if (value !== undefined && value.kind !== 'scalar')
      return match[0] === currentText ? value : trace(unresolved('interpolates a list or map into a string', place));
    if (value?.kind === 'scalar' && value.from !== undefined) from = value.from;
    const replacement = value?.kind === 'scalar' ? String(value.value) : `<${name}>`;
    if (match[0] === currentText && value?.kind === 'scalar' && !/\$\{/.test(replacement)) {
      return inheritDefaults(scalar(value.value, place, value.from), dependencies);
    }
    currentText = currentText.replace(match[0], () => replacement);
    if (currentText.length > 10_000) return trace(unresolved('expands to a value that is too large', place));
  }
  if (/\$\{/.test(currentText)) return trace(unresolved('circular variable reference', place, missingNames));
  // `<name>` marks a part whose value is unknown, such as `<random.uuid>` or a missing variable.
  const markerNames = [...currentText.matchAll(/<([\w.-]+)>/g)].map(([, name = '']) => name);
  if (missingNames.length === 0) return inheritDefaults(scalar(currentText, place, from), dependencies);
  const why = `${missingNames.map(redactVariableName).join(', ')} is not set in these files`;
  return trace(unresolved(why, place, [...missingNames, ...markerNames]));
}

const stripQuotes = (text: string): string => text.replace(/^'(.*)'$|^"(.*)"$/, '$1$2');

/** The name for use in a message, or "a variable" if the text is not a plain name and so could contain a value. */
export const redactVariableName = (name: string): string => /^[\w./~:-]{1,80}$/.exec(name)?.[0] ?? 'a variable';
