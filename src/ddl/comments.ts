export const width = 110;

/** Flyway rejects a script with an unknown placeholder, even in a comment. A name from a profile can look like one. */
const breakPlaceholders = (text: string): string => text.replaceAll('${', '$ {');

/** Paragraphs as comment lines. */
export const comment = (paragraphs: readonly string[], mark = '--'): readonly string[] =>
  paragraphs.flatMap((paragraph) => wrap(breakPlaceholders(paragraph), width - 3).map((line) => `${mark} ${line}`));

export function wrap(text: string, columns: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  // A line break in a note, or in a name that a profile gives, must not end the comment that it stands in.
  for (const word of text.split(/\s+/)) {
    if (line !== '' && line.length + 1 + word.length > columns) {
      lines.push(line);
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return [...lines, line];
}

/** Blocks of lines as a text, with an empty line between two blocks. */
export const joinBlocks = (blocks: readonly (readonly string[])[]): string =>
  `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
