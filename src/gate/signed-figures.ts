// Apart from sign.ts, so that reading a saved plan does not load mathjs.

/** Differences between two alternatives. Every other metric is a size, count, rate, duration or ratio. */
const signedFigures: ReadonlySet<string> = new Set(['integerKey.saved', 'integerKey.savedPerRow']);

export const canBeNegative = (figureId: string): boolean => signedFigures.has(figureId);
