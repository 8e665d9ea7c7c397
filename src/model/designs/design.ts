import type { ValueId } from '../../generated/ids.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import type { Lookup } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';
import { type Condition, type DesignPart, designParts } from '../results/design.ts';
import { leftFigures, type Coverage } from './coverage.ts';

/** What a design may look at when it judges a profile. */
export interface DesignContext {
  readonly profile: Profile;
  /** The value of a figure, or undefined when it does not apply. */
  readonly value: Lookup<number | undefined>;
  /** The inputs that the horizons rest on and that nobody stated: the catalogue fills them in. */
  readonly assumed: readonly string[];
}

/** Whether nothing rules the design out here; practices that can be mended do not. */
export const isPossible = (conditions: readonly Condition[]): boolean =>
  conditions.every(({ holds, isPractice }) => holds !== false || isPractice === true);

/** Rows with their bytes, where the bytes a row are known. */
export const rowsAndBytes = ({ value }: DesignContext, rows: string, bytes: string): string =>
  value(bytes) === undefined ? `{${rows}}` : `{${rows}} ({${bytes}})`;

/** What a design costs beside the effect, each as an expression over the sheet; what is not known is left out. */
type Cost = Exclude<DesignPart, 'hop1Left' | 'hop2Left' | 'lost'>;

type Costs = Readonly<Partial<Record<Cost, string>>>;

/** A table, or another memory, that a design keeps. */
export interface Kept extends Costs {
  /** What the model of a store tells more exactly, or alone. */
  readonly inStore?: Costs;
}

/** Two figures or inputs that may cross as `input` changes: a possible threshold. */
export interface Crossing {
  readonly input: InputPath;
  readonly larger: ValueId;
  readonly smaller: ValueId;
  /** The finding that is raised while `larger` exceeds `smaller`, with a template for each direction. */
  readonly finding?: { readonly rule: string; readonly appears: string; readonly clears: string };
}

/** What a measure and a design have in common: what it removes, keeps and asks for. */
interface Described {
  readonly name: string;
  /** One sentence: how it works. */
  readonly summary: string;
  /** What it lets through to the effect: gives `hop1Left` and `hop2Left`. */
  readonly passes?: Coverage;
  readonly keeps?: readonly Kept[];
  /** Where the state lives. */
  readonly where: string;
  /** How long it remembers, in words. */
  readonly window: string;
  readonly conditions: (context: DesignContext) => readonly Condition[];
  /** Up to where it holds, and from where on another design is the better one. */
  readonly crossings?: (context: DesignContext) => readonly Crossing[];
}

/** Something that removes duplicates of the publish hop beside a design of the consuming side. */
export interface Mechanism extends Described {
  /** What the parts of a recommendation call it. */
  readonly id: string;
  /** What still passes of the publish hop with it, in words. */
  readonly leaves?: string;
  /** It comes before the consumer, and its name before that of the design. */
  readonly comesFirst?: true;
}

/** One design: what it leaves, what it costs, what it asks for. */
export interface Design extends Described {
  readonly id: DesignId;
  readonly parts: readonly string[];
  /** For a combination, the measures and the design that it consists of. */
  readonly components?: readonly Described[];
  /** Its numbers are the figures `design.<key>.<part>`. */
  readonly key: string;
  /** Expressions for what does not follow from the above: nothing is lost otherwise. */
  readonly figures?: Readonly<Partial<Record<DesignPart, string>>>;
  /** Which effects it protects, in words. */
  readonly covers: string;
  /** What it does not protect, in words. */
  readonly uncovered: string;
  /** The same of the publish hop, which a measure beside it may remove. */
  readonly publishHop?: string;
  /** A template: what it would leave or cost here, said when another design is chosen. */
  readonly drawback: (context: DesignContext) => string;
  /** As a measure beside another design: what still passes of the publish hop with it, in words. */
  readonly leaves?: string;
  /** When it makes sense for a profile; a design without it is always judged. */
  readonly combinesWhen?: (context: DesignContext) => boolean;
}

/** What a design does not protect, the publish hop first. */
export const uncoveredBy = ({ publishHop = 'none', uncovered }: Design): string =>
  publishHop === 'none' ? uncovered : `${publishHop}; ${uncovered}`;

const parts = {
  hop1Left: {
    label: 'producer-side duplicates missed',
    unit: 'msg/day',
    note: 'Producer-side duplicates that reach the effect. A cause counts in full if it can arrive after the window, and not at all if its delay is unknown.',
  },
  hop2Left: {
    label: 'consumer-side duplicates missed',
    unit: 'msg/day',
    note: 'Redeliveries that reach the effect. They count in full if one can arrive after the window.',
  },
  lost: { label: 'messages lost', unit: 'msg/day', note: 'Messages whose effect never happens.' },
  rows: { label: 'state, rows', unit: 'row', note: 'The state that the design stores.' },
  bytes: { label: 'state, bytes', unit: 'B', note: 'The state that the design stores.' },
  writesPerSecond: {
    label: 'extra writes',
    unit: 'row/s',
    note: 'Inserts, updates and deletes in addition to the effect.',
  },
  walPerSecond: {
    label: 'extra write-ahead log',
    unit: 'B/s',
    note: 'Write-ahead log generated by the extra writes.',
  },
  pagesPerInsert: {
    label: 'page reads per insert',
    unit: 'page/row',
    note: 'Page reads needed to insert a key; zero while the index fits in memory.',
  },
  throughputLow: {
    label: 'relative throughput, low estimate',
    unit: 'share',
    note: 'Throughput relative to no dedup, at the highest measured overhead. The factors of several parts are assumed to multiply.',
  },
  throughputHigh: {
    label: 'relative throughput, high estimate',
    unit: 'share',
    note: 'Throughput relative to no dedup, at the lowest measured overhead. The factors of several parts are assumed to multiply.',
  },
} as const satisfies Record<DesignPart, Pick<FigureDeclaration, 'label' | 'unit' | 'note'>>;

/** The id of a number of a design in the sheet. */
export const designFigure = ({ key }: Design, part: DesignPart): string => `design.${key}.${part}`;

/** All that a design keeps, added up; shares of the throughput are multiplied. */
function costOf(kept: readonly Costs[], part: Cost): string | undefined {
  const expressions = kept.flatMap((one) => one[part] ?? []);
  const [first, ...others] = expressions;
  if (first === undefined || others.length === 0) return first;
  return parts[part].unit === 'share'
    ? expressions.map((one) => `(${one})`).join(' * ')
    : `total(${expressions.join(', ')})`;
}

const costs: readonly Cost[] = [
  'rows',
  'bytes',
  'writesPerSecond',
  'walPerSecond',
  'pagesPerInsert',
  'throughputLow',
  'throughputHigh',
];

const costsOf = (kept: readonly Costs[], among: readonly Cost[] = costs): Expressions =>
  Object.fromEntries(among.map((part) => [part, costOf(kept, part)]));

type Expressions = Readonly<Partial<Record<DesignPart, string | undefined>>>;

/** The figures that a design adds to the sheet. */
export const designFigures = (design: Design): Record<string, FigureDeclaration> =>
  declared(design, {
    ...(design.passes && leftFigures(design.passes)),
    lost: '0',
    ...costsOf(design.keeps ?? []),
    ...design.figures,
  });

/** The figures that take their place, or come to them, where a store has a model. */
export function designFiguresInStore(design: Design): Record<string, FigureDeclaration> {
  const { keeps = [] } = design;
  const told = costs.filter((part) => keeps.some(({ inStore }) => inStore?.[part] !== undefined));
  return declared(
    design,
    costsOf(
      keeps.map((kept) => ({ ...kept, ...kept.inStore })),
      told,
    ),
  );
}

function declared(design: Design, expressions: Expressions): Record<string, FigureDeclaration> {
  const declarations: Record<string, FigureDeclaration> = {};
  for (const part of designParts) {
    const expression = expressions[part];
    if (expression === undefined) continue;
    declarations[designFigure(design, part)] = {
      ...parts[part],
      label: `${design.name}: ${parts[part].label}`,
      expression,
      source: 'the causes that the design removes, and the overhead of its parts',
    };
  }
  return declarations;
}

/** Why a design is recommended. The texts are templates, see `Finding`. */
export interface Rationale {
  readonly headline: string;
  /** A reason is left out if the plan lacks one of its numbers. */
  readonly reasons: readonly string[];
  /** The deciding figures and inputs, the most important first. */
  readonly decidedBy: readonly string[];
  readonly uncovered: readonly string[];
}

/** The text if the condition is true, for spreading into a list. */
export const when = (condition: boolean, text: string): readonly string[] => (condition ? [text] : []);
