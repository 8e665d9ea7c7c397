import { lineBreak } from './text-lines.ts';

const toShape = (text: string): string => text.replaceAll(/\d/g, '0');

/**
 * The timestamp that a file ends with, if it is only the start of the notation in the lines before. It would otherwise
 * pass as another notation: a time without its offset as local time, or epoch milliseconds as seconds.
 * @param findTime the timestamp of a line, as it is written
 */
export function findTruncatedTime(tail: string, findTime: (line: string) => string | undefined): string | undefined {
  // The first line is a header or incomplete.
  const lines = tail.trimEnd().split(lineBreak).slice(1);
  const lastLine = lines.pop() ?? '';
  const time = findTime(lastLine) ?? '';
  if (time === '' || !lastLine.endsWith(time) || /[\r\n]$/.test(tail)) return undefined;
  const shapes = lines.map((line) => toShape(findTime(line) ?? ''));
  const shape = toShape(time);
  return !shapes.includes(shape) && shapes.some((other) => other.startsWith(shape)) ? time : undefined;
}
