import { parseLines } from 'dot-properties';
import { NodeLimit, type SettingEntry, LineStarts, listUnassigned, mapping, type Node, scalar } from '../tree.ts';

/** A key that follows `export`, another assignment or a stray backslash. */
const keyInValue = /(?<!\S)[a-z][\w-]*\.[\w.-]+(?==)/g;

/** Parses Java properties. The comment `#---` separates documents only in a file for Spring. */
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
  const nodes = parseLines(text, true);
  const isForSpring = nodes.some((node) => 'key' in node && String(node.key).startsWith('spring.'));
  for (const node of nodes) {
    const place = { file, line: lines.lineAt(node.range?.[0] ?? 0) };
    if (isForSpring && 'comment' in node && /^[#!]---\s*$/.test(String(node.comment))) finish(place.line + 1);
    if (!('key' in node) || !('value' in node)) continue;
    nodeLimit.spend(place.line, 1);
    const value = String(node.value);
    entries.push({ key: String(node.key), place, value: scalar(value, place) });
    for (const entry of listUnassigned(value, keyInValue, place, 'it is part of the value of another key')) {
      nodeLimit.spend(place.line, 1);
      entries.push(entry);
    }
  }
  finish(0);
  return documents;
}
