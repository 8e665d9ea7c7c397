/** The relative error up to which a number counts as an integer, so that 0.3 / 0.1 is 3. */
const relativeTolerance = 1e-9;

const isWhole = (a: number): boolean => Math.abs(a - Math.round(a)) <= relativeTolerance * Math.abs(a);

/**
 * The conditions that formulas can write as functions. Unlike `a ? b : c`, each is absent if any argument is, so an
 * unknown flag never counts as "no". A flag is 1, 0 or absent.
 */
export const conditions = {
  /** The last argument, provided that the others are present. */
  ifGiven: (needed: number, value: number): number => (needed !== needed ? needed : value),
  /** `value` if the flag is 1, and zero if it is 0. */
  when: (flag: number, value: number): number => flag * value,
  /** `value` if the flag is 0, and zero if it is 1. */
  unless: (flag: number, value: number): number => (1 - flag) * value,
} as const;

/**
 * The binary functions that formulas can call. A value that is unknown or does not apply is NaN, which `a !== a` tests
 * for. Unlike arithmetic and conditions, they skip such a value. More than two arguments are folded from left to right.
 */
export const vocabulary = {
  ...conditions,
  /** The sum of the arguments that are not NaN. */
  total: (a: number, b: number): number => (a !== a ? b : b !== b ? a : a + b),
  /** The largest argument that is not NaN. */
  longest: (a: number, b: number): number => (a !== a ? b : b !== b ? a : a > b ? a : b),
  /** The smallest argument that is not NaN. */
  shortest: (a: number, b: number): number => (a !== a ? b : b !== b ? a : a < b ? a : b),
  /** Caps `value` at `limit`. Unlike `shortest`, it returns NaN if `value` is NaN. */
  atMost: (value: number, limit: number): number => (value > limit ? limit : value),
  /** The first argument that is not NaN. */
  either: (a: number, b: number): number => (a !== a ? b : a),
} as const satisfies Record<string, (a: number, b: number) => number>;

/**
 * The Lambert W function, by Newton's method on w + ln w = ln a. The starting value converges for every positive `a`.
 */
function lambertW(a: number): number {
  if (!(a > 0)) return a;
  let w = Math.log1p(a);
  for (let step = 0; step < 6; step++) w = (w * (1 + Math.log(a / w))) / (1 + w);
  return w;
}

/** The unary functions that formulas can call. Each returns NaN for NaN. */
export const unaryVocabulary = {
  positive: (a: number): number => (a < 0 ? 0 : a),
  capped: (a: number): number => (a > 1 ? 1 : a),
  /** Turns Infinity into NaN, so that an unbounded value counts as unknown. */
  finite: (a: number): number => (a === Infinity ? Number.NaN : a),
  /** Rounds down, except that a value just below an integer through floating-point error gives that integer. */
  floor: (a: number): number => (isWhole(a) ? Math.round(a) : Math.floor(a)),
  /** Rounds up, except that a value just above an integer through floating-point error gives that integer. */
  ceil: (a: number): number => (isWhole(a) ? Math.round(a) : Math.ceil(a)),
  align8: (a: number): number => Math.ceil(a / 8) * 8,
  powerOfTwoAbove: (a: number): number => 2 ** Math.ceil(Math.log2(a)),
  // These check for NaN first, because the argument is usually NaN and the Math functions are slow for it.
  exp: (a: number): number => (a !== a ? a : Math.exp(a)),
  log: (a: number): number => (a !== a ? a : Math.log(a)),
  /**
   * If random inserts hit each page `a` times on average, the fraction of them that are the first to touch their page.
   */
  firstTouches: (a: number): number => (a !== a ? a : a === 0 ? 1 : -Math.expm1(-a) / a),
  lambertW,
  log2: (a: number): number => (a !== a ? a : Math.log2(a)),
} as const satisfies Record<string, (a: number) => number>;
