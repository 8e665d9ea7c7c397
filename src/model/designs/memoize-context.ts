import { Memo } from '../inputs/memoize.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DesignContext } from './design.ts';

/** A result with what it read from its context, besides the profile. */
interface Computed<Result> {
  readonly assumed: DesignContext['assumed'];
  readonly metrics: readonly { readonly id: string; readonly value: number | undefined }[];
  readonly result: Result;
}

function holdsIn({ assumed: earlier, metrics }: Computed<unknown>, { value: read, assumed }: DesignContext): boolean {
  if (assumed.length !== earlier.length || assumed.some((path, at) => path !== earlier[at])) return false;
  return metrics.every(({ id, value }) => Object.is(read(id), value));
}

/** Like `memoize`, for a function that also reads metrics. */
export function memoizeContext<Result>(
  compute: (context: DesignContext) => Result,
): (context: DesignContext) => Result {
  const memo = new Memo<Computed<Result>>();
  return (context) => {
    let isNew = false;
    const record = (profile: Profile): Computed<Result> => {
      isNew = true;
      const metrics: Computed<Result>['metrics'][number][] = [];
      const read = (id: string): number | undefined => {
        const value = context.value(id);
        metrics.push({ id, value });
        return value;
      };
      const { assumed } = context;
      return { assumed, metrics, result: compute({ profile, value: read, assumed }) };
    };
    const kept = memo.read(context.profile, record);
    if (isNew || holdsIn(kept, context)) return kept.result;
    memo.expire();
    return memo.read(context.profile, record).result;
  };
}
