/** JSON indented by two spaces; ends with a line break. */
export const printJson = (document: object): string => `${JSON.stringify(document, undefined, 2)}\n`;

/** A document with a long list as its last key, an item a line: two of them compare well, line by line. */
export function jsonWithLines(head: object, key: string, items: readonly unknown[]): string {
  const keys = Object.entries(head).map(([name, value]) => {
    const written = JSON.stringify(value, undefined, 2).replaceAll('\n', '\n  ');
    return `  ${JSON.stringify(name)}: ${written}`;
  });
  const lines = items.map((item) => `    ${JSON.stringify(item)}`);
  const list = lines.length === 0 ? '[]' : `[\n${lines.join(',\n')}\n  ]`;
  return `{\n${[...keys, `  ${JSON.stringify(key)}: ${list}`].join(',\n')}\n}\n`;
}
