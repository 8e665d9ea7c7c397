import { parseLines } from 'dot-properties';
import { NodeLimit, type SettingEntry, LineStarts, mapping, type Node, scalar } from '../tree.ts';

/** Parses Java properties. As in Spring, the comment `#---` separates documents. */
export function readProperties(text: string, file: string): readonly Node[] {
  const nodeLimit = new NodeLimit(file);
  const lines = new LineStarts(text);
  const documents: Node[] = [];
  let entries: SettingEntry[] = [];
  let start = 1;
  const finish = (next: number): void => {
    if (entries.length > 0) documents.push(mapping(entries, { file, line: start }));
    entries = [];
    start = next;
  };
  for (const node of parseLines(text, true)) {
    const place = { file, line: lines.lineAt(node.range?.[0] ?? 0) };
    if ('comment' in node && /^[#!]---\s*$/.test(String(node.comment))) finish(place.line + 1);
    if (!('key' in node) || !('value' in node)) continue;
    nodeLimit.spend(place.line, 1);
    entries.push({ key: String(node.key), place, value: scalar(String(node.value), place) });
  }
  finish(0);
  return documents;
}
