import type { ObserveDocument, ObservedWindow } from '../document.ts';
import { printCount } from '../../observe/notes.ts';
import { hasRepeatedLines } from '../../observe/repeated-lines.ts';
import { describeResendDelay, hasLaterRepeat } from '../resend-delay.ts';
import { countRepeatsSetAside, describeRepeatsSetAside } from '../../observe/set-aside.ts';
import { printQuantity, printSignificant, type Unit } from '../../../units/index.ts';
import type { Block, Cell, TableColumn, Section, Table } from '../../../report/content.ts';
import { paragraph } from '../../../report/template.ts';

/** The title of the report: the number of events and their date range. */
export const observeTitle = ({ events, from, to }: ObserveDocument): string =>
  `${events.toLocaleString('en')} events, ${from.slice(0, 10)} to ${to.slice(0, 10)}`;

/** The sections of the `observe` report. They are grouped so that each output format can insert its charts. */
export interface ObserveSections {
  /** The findings and the duplicate rate. */
  readonly lead: readonly Section[];
  /** Lists the input that is excluded from the rates. Empty if there is none. */
  readonly setAside: readonly Section[];
  /** The duplicates that each dedup window catches and misses. */
  readonly window: Section;
  /** The resend delay, traffic and keys, bursts, and notes. */
  readonly rest: readonly Section[];
}

export function observeSections(document: ObserveDocument): ObserveSections {
  return {
    lead: [...findingSections(document), duplicatesSection(document)],
    setAside: setAsideSections(document),
    window: windowSection(document),
    rest: [resendSection(document), trafficSection(document), ...burstSections(document), notesSection(document)],
  };
}

const list = (items: readonly string[]): Block => ({ kind: 'list', items: items.map((text) => ({ mark: '·', text })) });
const left = (head: string): TableColumn => ({ head, align: 'left' });
const right = (head: string): TableColumn => ({ head, align: 'right' });
const table = (columns: readonly TableColumn[], rows: readonly (readonly Cell[])[]): Table => ({
  kind: 'table',
  columns,
  rows,
});

/** Prints three significant digits, because the estimates are no more precise than that. */
const printEstimate = (value: number, unit: Unit): string => printSignificant(value, unit, 3);

/** The bounds of a 95% confidence interval. */
interface Bounds {
  readonly low: number;
  readonly high: number;
}

const printInterval = ({ low, high }: Bounds, unit: Unit): string =>
  `${printEstimate(low, unit)} to ${printEstimate(high, unit)}`;

function duplicatesSection({ duplicates, copies, setAside }: ObserveDocument): Section {
  const { share, perDay, bursts, redelivered, publishedAgain } = duplicates;
  if (share.likely === 0) {
    const repeats = countRepeatsSetAside(setAside);
    const subject =
      repeats === 0 ? 'part of the input was' : `${printCount(repeats, 'repeat')} ${repeats === 1 ? 'was' : 'were'}`;
    const text = setAside.length === 0 ? 'No duplicates found.' : `No duplicates counted, but ${subject} set aside.`;
    return { title: 'Duplicates', blocks: [paragraph(text)] };
  }
  // `copies` is an ascending histogram: `keys` keys occur `copies` times each. Its last bucket is 1000 or more.
  const repeated = copies.filter((entry) => entry.copies > 1);
  const rows: Cell[][] = [
    ['duplicate rate', printEstimate(share.likely, 'share'), printInterval(share, 'share')],
    ['duplicates per day', printEstimate(perDay.likely, '1'), printInterval(perDay, '1')],
    ...(redelivered === null ? [] : [['redeliveries (same offset)', printEstimate(redelivered, 'share'), '']]),
    ...(publishedAgain === null ? [] : [['producer resends (new offset)', printEstimate(publishedAgain, 'share'), '']]),
  ];
  const caveat = setAside.length === 0 ? '' : ' The rate excludes what was set aside.';
  const maxOccurrences = repeated.at(-1)?.copies ?? 0;
  const repeatedKeys = repeated.reduce((sum, { keys }) => sum + keys, 0);
  const times = `${maxOccurrences.toLocaleString('en')} times${maxOccurrences === 1000 ? ' or more' : ''}`;
  const keys =
    repeatedKeys === 1
      ? `One key occurs ${times}.`
      : `${repeatedKeys.toLocaleString('en')} keys occur more than once, up to ${times}.`;
  return {
    title: 'Duplicates',
    blocks: [
      ...(hasRepeatedLines({ copies, duplicates })
        ? [paragraph('Warning: this rate probably counts log lines, not deliveries. See the notes.')]
        : []),
      table([left(''), right('estimate'), right('95% confidence interval')], rows),
      paragraph(`${keys} The interval is based on ${printCount(bursts, 'independent burst')} of duplicates.${caveat}`),
    ],
  };
}

function setAsideSections(document: ObserveDocument): readonly Section[] {
  const { setAside } = document;
  if (setAside.length === 0) return [];
  const repeats = describeRepeatsSetAside(document);
  const advice = repeats === undefined ? [] : [paragraph(repeats)];
  return [{ title: 'Set aside', blocks: [list(setAside.map(({ message }) => message)), ...advice] }];
}

const findingSections = ({ findings }: ObserveDocument): readonly Section[] =>
  findings.length === 0
    ? []
    : [{ title: 'Findings', blocks: findings.map((finding) => ({ kind: 'finding', ...finding })) }];

function windowSection(document: ObserveDocument): Section {
  const { setAside, windows, window, smallestWindows, longestDelay, beyondLongestDelay, largestBurst } = document;
  const printMissed = ({ seconds, escaping, bursts }: ObservedWindow): readonly Cell[] => {
    if (escaping.likely > 0)
      return [printEstimate(escaping.likely, 'share'), printInterval(escaping, 'share'), bursts.toLocaleString('en')];
    return hasLaterRepeat(document, seconds)
      ? ['set aside', '', '']
      : ['none seen', `below ${printEstimate(escaping.high, 'share')}`, ''];
  };
  const rows = windows.map((each): Cell[] => [
    `${printQuantity(each.seconds, 's')}${each.seconds === window ? ' (yours)' : ''}`,
    printEstimate(each.caught.likely, 'share'),
    ...printMissed(each),
  ]);
  const smallest = smallestWindows.map(({ caught, seconds, rows: peakRows }): Cell[] => [
    printQuantity(caught, 'share'),
    printEstimate(seconds, 's'),
    printEstimate(peakRows, 'row'),
  ]);
  return {
    title: 'Dedup window',
    blocks: [
      ...(rows.length === 0
        ? []
        : [table([left('window'), right('caught'), right('missed'), right('95% interval'), right('bursts')], rows)]),
      ...(smallest.length === 0
        ? []
        : [table([left('duplicates caught'), right('smallest window'), right('rows at peak')], smallest)]),
      paragraph(
        `Rates are duplicates per message${setAside.length === 0 ? '' : ', and exclude what was set aside'}. ${
          longestDelay === null
            ? `The ${setAside.length === 0 ? 'true rate' : 'rate of other duplicates'}`
            : `No ${setAside.length === 0 ? '' : 'counted '}duplicate was more than ${printEstimate(longestDelay, 's')} late. The rate of later duplicates`
        } is below ${printEstimate(beyondLongestDelay, 'share')} with 95% confidence, assuming bursts of at most ${printCount(largestBurst, 'duplicate')}.`,
      ),
    ],
  };
}

const resendSection = (document: ObserveDocument): Section => ({
  title: 'Resend delay',
  blocks: [paragraph(describeResendDelay(document))],
});

const orderLabels = {
  ascending: 'ascending',
  random: 'random',
  interleaved: 'ascending streams',
  'time-ordered': 'time-ordered',
} as const;

function trafficSection({ throughput, key }: ObserveDocument): Section {
  const order = key.order === null ? 'unknown (too few keys)' : orderLabels[key.order];
  const detail =
    key.order === 'interleaved'
      ? ` (${key.streams})`
      : key.jitter > 0
        ? `, up to ${printCount(key.jitter, 'row')} out of order`
        : '';
  return {
    title: 'Traffic and keys',
    blocks: [
      table(
        [left(''), right('')],
        [
          ['mean throughput', printEstimate(throughput.mean, 'msg/s')],
          ['busiest minute', printEstimate(throughput.peakMinute, 'msg/s')],
          ['peak factor', printEstimate(throughput.peakFactor, '1')],
          ['key', `${key.type}, ${printEstimate(key.bytes, 'B')}`],
          ['key order', order + detail],
        ],
      ),
    ],
  };
}

/** The report lists at most this many bursts. The JSON output has all of them. */
const maxListedBursts = 10;

function burstSections({ hours }: ObserveDocument): readonly Section[] {
  const bursts = hours.filter(({ isBurst }) => isBurst);
  if (bursts.length === 0) return [];
  const rows = bursts
    .toSorted((one, other) => other.duplicates - one.duplicates)
    .slice(0, maxListedBursts)
    .map(({ from, duplicates, messages }): Cell[] => [
      `${from.slice(0, 16).replace('T', ' ')} UTC`,
      duplicates.toLocaleString('en'),
      messages.toLocaleString('en'),
    ]);
  const intro = `${bursts.length} hours have far more duplicates than usual${bursts.length > maxListedBursts ? `. The top ${maxListedBursts}` : ''}:`;
  return [
    {
      title: 'Bursts',
      blocks: [
        paragraph(bursts.length === 1 ? 'One hour has far more duplicates than usual:' : intro),
        table([left('hour'), right('duplicates'), right('messages')], rows),
      ],
    },
  ];
}

function notesSection({ notes, sample, setAside }: ObserveDocument): Section {
  const sampleNote = `Sampled 1 in ${sample} keys, with all events of each sampled key.`;
  const items = [
    ...(sample > 1 ? [sampleNote] : []),
    ...notes.filter((note) => !setAside.some(({ message }) => message === note)),
    'A log cannot show future outages or manual replays. Set their maximum delays as "outage" and "replay" in the profile.',
  ];
  return { title: 'Notes', blocks: [list(items)] };
}
