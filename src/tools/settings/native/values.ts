// Converts typed settings to values of profile inputs. A typed setting is a broker's or client's own setting that the
// user gives on the command line, as in `--set max.poll.records=100`. A `Candidate` is one possible meaning of its
// name.
import { inputAt } from '../../../model/inputs.ts';
import type { FlagValue } from '../../../profile/index.ts';
import { isRangeText } from '../../../units/index.ts';
import { parseSettingValue } from '../parse-value.ts';
import { formatInputValue } from '../profile-layer.ts';
import { scalar, textOf } from '../tree.ts';
import type { Candidate } from './candidates.ts';
import { evaluateCandidate } from './evaluate.ts';

/** A flag for an input that follows from a typed setting. */
export const deriveFlag = ({ typed }: Candidate, path: string, text: string): FlagValue => ({
  flag: typed.flag,
  path,
  text,
  setting: { name: typed.path, text: typed.text },
});

/** The inputs that a setting gives, written as in a profile. A range is converted bound by bound. */
export function readInputs(candidate: Candidate, others: readonly Candidate[]): readonly FlagValue[] {
  const bounds = splitRange(candidate).map((bound) => evaluateCandidate(bound, others).values);
  return (bounds[0] ?? []).flatMap(({ input, value: first }): FlagValue[] => {
    const texts = bounds.flatMap((values) =>
      values.filter((each) => each.input === input).map(({ value }) => formatInputValue(input, value)),
    );
    if (texts.length < bounds.length || inputAt(input) === undefined) return [];
    const flag = deriveFlag(candidate, input, [...new Set(texts)].join('..'));
    const [line] = candidate.lines;
    const unit = line?.setting?.measure;
    const isSame = line !== undefined && unit !== undefined && parseSettingValue(line.node, unit) === first;
    return [isSame ? { ...flag, sameValue: { unit } } : flag];
  });
}

/** One candidate for each bound. As in a profile, the unit of the last bound applies to bare numbers before it. */
function splitRange(candidate: Candidate): readonly Candidate[] {
  const [line] = candidate.lines;
  const { text } = candidate.typed;
  const isNumeric = line?.setting?.reads?.some(({ input }) => inputAt(input)?.kind === 'quantity') === true;
  if (line === undefined || !isNumeric || !isRangeText(text)) return [candidate];
  const unit = /^\s*[\d.]+\s*([a-z]+)$/i.exec(text.slice(text.lastIndexOf('..') + 2))?.[1];
  return (unit === undefined ? (textOf(line.node) ?? '') : text).split('..').map((bound) => {
    const value = bound.trim().replace(/^[\d.]+$/, `$&${unit ?? ''}`);
    return { ...candidate, lines: [{ ...line, node: scalar(value, line.place) }] };
  });
}
