import type { Figure } from '../formula/figure.ts';

/** In reading order. */
export const headlineIds = [
  'duplicates',
  'window',
  'rows',
  'size',
  'disk',
  'ram',
  'writes',
  'vcpus',
  'iops',
  'cost',
  'bill',
] as const;

export type HeadlineId = (typeof headlineIds)[number];

/** Converts the name of a headline figure to its lower-case id, as `IOPS` to `iops`. Any other name is unchanged. */
export const spellFigure = (name: string): string => headlineIds.find((id) => id === name.toLowerCase()) ?? name;

export const isHeadlineId = (id: string): id is HeadlineId => headlineIds.some((each) => each === id);

export interface HeadlineFigure extends Pick<Figure, 'label' | 'unit' | 'value' | 'bound' | 'grows'> {
  /** The ids of the metrics or inputs that add up to the value. */
  readonly metrics: readonly string[];
  /** Set if the total is unknown, and the value is only that of one partition. */
  readonly basis?: 'per partition';
}

export type HeadlineFigures = Readonly<Partial<Record<HeadlineId, HeadlineFigure>>>;

/** The figures that every command reports of a design. One that is unknown or does not apply is absent. */
export type Headline = { readonly design: string } & HeadlineFigures;

/** The words that follow or precede a number in a summary if it is not an exact total. */
export const qualifiers = ['at least', 'at most', 'per partition', 'after one year', 'unlimited'] as const;

export type Qualifier = (typeof qualifiers)[number];

/** Whether a metric describes whichever design is selected. */
export const isOfSelectedDesign = (id: string): boolean =>
  /^(?:provision|cost|price|billing)\./.test(id) || isHeadlineId(id);
