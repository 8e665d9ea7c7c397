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
] as const;

export type HeadlineId = (typeof headlineIds)[number];

export interface HeadlineFigure extends Pick<Figure, 'label' | 'unit' | 'value' | 'bound' | 'grows'> {
  /** The metrics or inputs whose sum it is. */
  readonly metrics: readonly string[];
  /** What the value refers to, if the total is unknown. */
  readonly basis?: 'per partition' | 'per 30 d';
}

/** The figures that every command reports of a design. One that is unknown or does not apply is absent. */
export type Headline = { readonly design: string } & Readonly<Partial<Record<HeadlineId, HeadlineFigure>>>;
