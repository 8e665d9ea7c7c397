/** JSON indented by two spaces; ends with a line break. */
export const printJson = (document: object): string => `${JSON.stringify(document, undefined, 2)}\n`;

/**
 * Prints the fields of `head`, followed by `items` as an array under `key`. Each item takes one line, so that two
 * documents can be compared with a line-based diff.
 */
export function printJsonWithItemLines(head: object, key: string, items: readonly unknown[]): string {
  const keys = Object.entries(head).map(([name, value]) => {
    const json = JSON.stringify(value, undefined, 2).replaceAll('\n', '\n  ');
    return `  ${JSON.stringify(name)}: ${json}`;
  });
  const lines = items.map((item) => `    ${JSON.stringify(item)}`);
  const list = lines.length === 0 ? '[]' : `[\n${lines.join(',\n')}\n  ]`;
  return `{\n${[...keys, `  ${JSON.stringify(key)}: ${list}`].join(',\n')}\n}\n`;
}
