import { evaluate } from 'mathjs';

export const readNoteProfile = (note: string): string => /^(`{3,})yaml\n(.*?)^\1$/ms.exec(note)?.[2] ?? '';

const factors: Readonly<Record<string, number>> = {
  '%': 0.01,
  µs: 1e-6,
  ms: 0.001,
  min: 60,
  h: 3600,
  d: 86_400,
  day: 86_400,
  kB: 1e3,
  MB: 1e6,
  GB: 1e9,
  TB: 1e12,
  PB: 1e15,
  million: 1e6,
  billion: 1e9,
  trillion: 1e12,
};

/** What a pocket calculator gives, in seconds and bytes, without the program's unit module. */
function calculate(text: string): number {
  const expression = text
    .replaceAll(/(?<=[\w%]) \([^()]*\)/g, '')
    .replaceAll(/(?<=\d),(?=\d)/g, '')
    .replaceAll(/(?<=[a-z]) (?=\d)/g, ' + ')
    .replaceAll(
      /([\d.]+) ?(%|[a-zµ]+)?(?: (?:msg|rows))?(?:\/([a-z]+))?/gi,
      (_all, number, unit: string, per: string) => `(${(number * (factors[unit] ?? 1)) / (factors[per] ?? 1)})`,
    );
  return Number(
    evaluate(expression.replaceAll('×', '*').replaceAll('÷', '/').replaceAll('−', '-').replaceAll('ln(', 'log(')),
  );
}

export const listCalculations = (note: string): readonly string[] =>
  note.match(/^- [^:*\n]+: .* = [\d<].*[^.\n]$/gm) ?? [];

/** The lines of arithmetic whose sides differ by more than their rounding. */
export const listWrongLines = (note: string): readonly string[] =>
  listCalculations(note).filter((line) => {
    const [, left = '', right = ''] = /: (.*) = (.*?)(?: (?:per|after) .*)?$/.exec(line) ?? [];
    return !(Math.abs(calculate(left) / calculate(right) - 1) < 0.012);
  });
