// A design note goes to readers who do not run the planner, so its flags move to the appendix.
import type { Plan } from '../../model/index.ts';
import { joinWords, lowerFirst } from '../../model/inputs.ts';
import type { Block, Inline, Section, Text } from '../content.ts';
import { labelInput } from '../html/input-words.ts';
import { inputName, type InputPhrase, phraseInput } from '../input-phrase.ts';
import { omitUndefined } from '../template.ts';

/** A flag as it was written, with its words. */
interface Flag extends InputPhrase {
  readonly code: string;
}

/** A part of a text in which each run of flags is a list. */
type Token = Inline | readonly Flag[];

const isFlags = (token: Token | undefined): token is readonly Flag[] => Array.isArray(token);

function readFlags(text: string, { profile }: Plan): readonly Flag[] | undefined {
  const flags = text.split(/ (?=--)/).map((code) => {
    const phrase = phraseInput(code, profile);
    return phrase && { ...phrase, code };
  });
  return flags.includes(undefined) ? undefined : omitUndefined(flags);
}

function tokenize(inline: Inline, plan: Plan): readonly Token[] {
  if (typeof inline !== 'string') return [('code' in inline && readFlags(inline.code, plan)) || inline];
  return inline
    .split(inputName)
    .map((text, at) => (at % 2 === 1 && readFlags(text, plan)) || text)
    .filter((token) => token !== '');
}

/** Joins flags that only a comma or a space separates. */
const joinRuns = (tokens: readonly Token[]): readonly Token[] =>
  tokens.reduce<readonly Token[]>((joined, token) => {
    const [before, gap] = joined.slice(-2);
    return isFlags(token) && isFlags(before) && (gap === ', ' || gap === ' ')
      ? [...joined.slice(0, -2), [...before, ...token]]
      : [...joined, token];
  }, []);

/** @param before the text that precedes the flag */
const describeFlag = ({ path, words }: Flag, before: string): string =>
  words === labelInput(path) && !before.endsWith('default ') ? `the ${lowerFirst(words)}` : lowerFirst(words);

/** Takes the flags out of the texts of a note, and remembers them for its appendix. */
export class FlagCollector {
  readonly #plan: Plan;
  readonly #flags = new Map<string, Flag>();

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** Drops flags that fill a parenthesis or follow a colon at the end, and puts any other into words. */
  readonly reword = (text: Text): Text => {
    const tokens = joinRuns([text].flat().flatMap((inline) => tokenize(inline, this.#plan)));
    const readWords = (at: number): string => {
      const token = tokens[at];
      return typeof token === 'string' ? token : '';
    };
    const isAside = (at: number): boolean =>
      isFlags(tokens[at]) && readWords(at - 1).endsWith(' (') && readWords(at + 1).startsWith(')');
    const isTrailing = (at: number): boolean =>
      at === tokens.length - 1 && isFlags(tokens[at]) && readWords(at - 1).endsWith(': ');
    return tokens.flatMap((token, at): readonly Inline[] => {
      if (isFlags(token)) {
        for (const flag of token) this.#flags.set(flag.code, flag);
        return isAside(at)
          ? []
          : [isTrailing(at) ? '.' : joinWords(token.map((flag) => describeFlag(flag, readWords(at - 1))))];
      }
      if (typeof token !== 'string') return [token];
      return [token.slice(isAside(at - 1) ? 1 : 0, isAside(at + 1) || isTrailing(at + 1) ? -2 : undefined)];
    });
  };

  rewordSection(section: Section): Section {
    const rewordBlock = (block: Block): Block => {
      if (block.kind === 'paragraph') return { ...block, text: this.reword(block.text) };
      if (block.kind !== 'list') return block;
      return { ...block, items: block.items.map((item) => ({ ...item, text: this.reword(item.text) })) };
    };
    return { ...section, blocks: section.blocks.map(rewordBlock) };
  }

  /** One line for each input, with every flag of it that was taken out so far. */
  list(): readonly Text[] {
    const flags = [...this.#flags.values()];
    return [...new Set(flags.map(({ path }) => path))].map((path) => [
      `${labelInput(path)}: `,
      ...flags.filter((flag) => flag.path === path).flatMap(({ code }, at) => [at === 0 ? '' : ', ', { code }]),
    ]);
  }
}
