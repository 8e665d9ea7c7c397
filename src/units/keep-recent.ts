const MAX_KEPT = 1000;

/** Caches results by a key. A process can plan any number of profiles, so the cache starts again when it is full. */
export function keepRecent<Result>(): (key: string, compute: () => Result) => Result {
  const kept = new Map<string, { readonly result: Result }>();
  return (key, compute) => {
    const known = kept.get(key);
    if (known !== undefined) return known.result;
    const result = compute();
    if (kept.size >= MAX_KEPT) kept.clear();
    kept.set(key, { result });
    return result;
  };
}
