import { at, itemsOf, type Node, scalar, textOf, unresolved } from '../tree.ts';
import { mapScalars, markDefault } from '../variables/defaults.ts';
import { redactVariableName } from './placeholders.ts';

/** `${{NAME}}` inserts a parameter without quotes. It must not be taken for a Helm action. */
export const unifyParameters = (text: string): string =>
  /^kind: *["']?Template\b/m.test(text) ? text.replaceAll(/\$\{\{(\w+)\}\}/g, '${$1}') : text;

/** The objects of an OpenShift template with its parameters filled in, the items of a list, or else the document. */
export function listObjects(document: Node): readonly Node[] {
  const [kind, objects] = [textOf(at(document, 'kind')), at(document, 'objects') ?? at(document, 'items')];
  if (objects?.kind !== 'list' || (kind !== 'Template' && kind !== 'List')) return [document];
  const parameters = new Map(
    itemsOf(at(document, 'parameters')).map((each) => [textOf(at(each, 'name')) ?? '', at(each, 'value')]),
  );
  return objects.items.map((object) => mapScalars(object, (leaf) => substitute(leaf, parameters)));
}

/** A longer value is a certificate or a file, which could multiply the size of a text. Its placeholder stays open. */
const longestInserted = 200;

function substitute(node: Node, parameters: ReadonlyMap<string, Node | undefined>): Node {
  const text = textOf(node) ?? '';
  if (!text.includes('${')) return node;
  const whole = /^\$\{\{?(\w+)\}\}?$/.exec(text)?.[1];
  if (whole !== undefined && parameters.has(whole)) {
    const value = parameters.get(whole);
    return value?.kind === 'scalar'
      ? markDefault(scalar(value.value, node.place, value.place), 'parameter', whole)
      : unresolved(`the template parameter ${redactVariableName(whole)} has no default`, node.place, [whole]);
  }
  const filled = text.replaceAll(/\$\{(\w+)\}/g, (placeholder, name: string) => {
    const value = textOf(parameters.get(name)) ?? placeholder;
    return value.length > longestInserted ? placeholder : value;
  });
  return scalar(filled, node.place);
}
