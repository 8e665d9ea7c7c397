/** A summary at 80 columns, read as a user would. */
export interface SummaryParts {
  /** The steps of each owner, as in `Producer: Keep …`. */
  readonly steps: readonly string[];
  /** The lines of the comparison below its heads, without the footnote. */
  readonly rows: readonly string[];
  readonly footnotes: readonly string[];
  /** The lines of each labelled part, in the order of the text. */
  readonly lines: ReadonlyMap<string, readonly string[]>;
  readonly next: readonly string[];
}

export function readSummary(text: string): SummaryParts {
  const blocks = text.trimEnd().split('\n\n');
  const table =
    blocks
      .find((block) => /^Design\b.*\b(?:resends|duplicates)$/m.test(block))
      // A long label is on a line above its figures.
      ?.replaceAll(/\n {10,}(?=[\d–])/g, '  ')
      .split('\n') ?? [];
  const body = table.slice(table.findIndex((line) => line.startsWith('Design')) + 1);
  const end = body.findIndex((line) => !/\S {2,}\S/.test(line));
  const labelled = blocks
    .filter((block) => /^(?=.{10} {2}\S|Decide first)[A-Z]/.test(block) && !/^Design\b/m.test(block))
    .flatMap((block) => block.split(/\n(?=\S)/))
    .map((part): [string, string[]] => [
      part.slice(0, 12).trim(),
      part.split('\n').map((line) => line.slice(12).trim()),
    ]);
  const steps = blocks.find((block) => block.startsWith('To build it\n')) ?? '';
  return {
    steps: [...steps.matchAll(/^ {2}(\w+) +(.*(?:\n {12}.*)*)/gm)].map(([, owner, step]) =>
      `${owner}: ${step}`.replaceAll(/\s+/g, ' '),
    ),
    rows: end < 0 ? body : body.slice(0, end),
    footnotes: end < 0 ? [] : body.slice(end),
    lines: new Map(labelled),
    next: blocks.at(-1)?.split('\n') ?? [],
  };
}

/** One labelled part as a paragraph. Empty if the summary does not have it. */
export const readPart = (text: string, label: string): string => readSummary(text).lines.get(label)?.join(' ') ?? '';

/** The paragraph that names the design to build, with its condition or risk. */
export const readHeadline = (text: string): string =>
  ([...text.matchAll(/^[✓→] (?:Rec|Your|With the fix|Built).*(?:\n {2}.*)*/gm)].at(-1)?.[0] ?? '').replaceAll(
    /\s+/g,
    ' ',
  );
