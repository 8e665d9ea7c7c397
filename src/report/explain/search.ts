import type { ExplainDocument } from '../../documents/explain.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { SearchMatch } from '../../profile/search.ts';
import { findSystemNamed } from '../../profile/system-names.ts';
import { type Layout, toSingleLine, type ReportLayout, wrap } from '../text/wrap.ts';
import { printJson } from '../json.ts';
import { nameKey } from '../../profile/input-names.ts';

export interface SearchResult {
  readonly query: string;
  readonly matches: readonly SearchMatch[];
}

const maxShownPerKind = 8;
const headings = { input: 'Inputs', figure: 'Metrics' };

export function renderSearchText({ query, matches }: SearchResult, { width, color }: Layout): string {
  const sections = Object.entries(headings).flatMap(([kind, heading]) => {
    const found = matches.filter((match) => match.kind === kind);
    if (found.length === 0) return [];
    const hidden = found.length - maxShownPerKind;
    return [
      ...wrap(`${heading} matching "${toSingleLine(query)}"`, width, 0).map((line) => color.bold(line)),
      ...found
        .slice(0, maxShownPerKind)
        .flatMap(({ id, label, note }) => [
          `  ${color.bold(nameKey(id))}${nameKey(id) === id ? '' : ` (${id})`}`,
          ...wrap(`${sentenceCase(label)}. ${note}`, width, 6),
        ]),
      ...(hidden > 0 ? wrap(`${hidden} more. Add a word to narrow the search, or use --format json.`, width, 2) : []),
      '',
    ];
  });
  const system = findSystemNamed(query);
  const about =
    system === undefined
      ? []
      : [
          color.bold(`System ${system.id}`),
          ...wrap(`${system.summary} ${system.boundary}`, width, 2),
          ...wrap(`For its defaults, run dedup-planner systems show ${system.id}.`, width, 2),
          '',
        ];
  const hint =
    'Set an input with --set KEY=VALUE. To see a value and its origin, run dedup-planner explain ID PROFILE.';
  return `${[...sections, ...about, ...wrap(hint, width, 0)].join('\n')}\n`;
}

export function renderSearchJson({ query, matches }: SearchResult, { version }: ReportLayout): string {
  const document: ExplainDocument = {
    schema: 'dedup-planner/explanation/v1',
    version,
    asked: query,
    figures: {},
    inputs: {},
    constants: {},
    matches: [...matches],
  };
  return printJson(document);
}
