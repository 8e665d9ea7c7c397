import {
  adviseInterval,
  type Correction,
  designOf,
  excludesStore,
  type Finding,
  findStore,
  isKept,
  type Plan,
  publishesOnly,
} from '../../model/index.ts';
import { findOwner, isExplicit, isStated, lacksCleanup, type Origin, type Profile } from '../../model/inputs.ts';
import type { Inline } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { present } from '../template.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { printArgument, writeArguments, writeValues } from '../../profile/input-names.ts';

const nameOrigin = (origin: Origin): string | undefined => {
  if (origin.kind === 'preset') return `--preset ${origin.preset}`;
  if (origin.kind !== 'file' || !/^[^-].*\.(?:ya?ml|json)$/.test(origin.file)) return undefined;
  return quoteForShell(origin.file);
};

/** The argument that names this profile, if one file or preset has all of its values. */
function findArgument({ profile }: Plan): string | undefined {
  const origins = [...profile.inputs.values()]
    .filter(({ path }) => isStated(profile, path))
    .map(({ origin }) => nameOrigin(origin));
  // A preset that extends another has the values of both.
  const own = `--preset ${profile.name}`;
  if (origins.includes(own) && origins.every((origin) => origin?.startsWith('--preset '))) return own;
  return new Set(origins).size === 1 ? origins[0] : undefined;
}

/** The name that a library has for the input is preferred, unless the user typed `--window`. */
function writeFlag({ input, value }: Correction, typed: string | undefined, profile: Profile): string {
  const text = printArgument(input, value);
  const setting = typed === '--window' ? undefined : profile.library?.settings?.[input];
  if (setting !== undefined && setting.means === undefined) return `--set ${setting.name}=${quoteForShell(text)}`;
  return writeArguments(input, text, profile);
}

/** The next run would reject a priced service that does not run the new store. */
function describeDroppedCost({ inputs, pricing }: Profile, corrections: readonly Correction[]): string {
  const store = corrections.find(({ input }) => input === 'inbox.store');
  if (store === undefined || !excludesStore(pricing, String(store.value))) return '';
  const origin = inputs.get('cost.service')?.origin;
  return `, and without ${origin?.kind === 'flag' ? origin.flag : 'the cost setting of your profile'}`;
}

/** The flags that tell the planner of a fix, or how to accept a problem that no input removes. */
function describeReplanning({ profile }: Plan, { rule, fix }: Finding, advised: string): readonly Inline[] {
  const { inputs } = profile;
  // A larger database comes with its new utilization, which is 0 unless one is stated.
  const option = fix?.options[0]?.filter(({ input, value }) => value !== 0 || inputs.has(input));
  if (option === undefined)
    return [
      'Next: apply the fix and plan again',
      ...(advised === '' ? [] : [' with ', { code: advised }]),
      '. If no input describes your fix, list ',
      { code: rule },
      ' under accept in a profile. ',
    ];
  const typed = option.map(({ input }) => {
    const origin = inputs.get(input)?.origin;
    return origin?.kind === 'flag' && isExplicit<string>(profile, input) ? origin.flag : undefined;
  });
  const code = option.map((correction, at) => writeFlag(correction, typed[at], profile)).join(' ');
  const replaced = [...new Set(present(typed))];
  // A setting under the broker's own name would not be recognized as the same input.
  const isSame = typed.every((flag) => flag !== undefined && code.includes(flag));
  const old = isSame
    ? 'your value'
    : replaced.map((flag) => (code.includes(flag) ? `your ${flag}` : flag)).join(' and ');
  const instead = replaced.length > 0 ? ` in place of ${old}` : '';
  const more: readonly Inline[] = advised === '' ? [] : [instead === '' ? ' ' : ', and with ', { code: advised }];
  return [
    'Next: apply the fix and plan again with ',
    { code },
    instead,
    ...more,
    `${describeDroppedCost(profile, option)}. `,
  ];
}

/** The flag that names a store, if `ddl` would ask for one. */
function askForStore({ profile }: Plan): string | undefined {
  const { inputs } = profile;
  const effect = inputs.get('effect.system')?.value;
  if (inputs.has('inbox.store') || (typeof effect === 'string' && findStore(effect) !== undefined)) return undefined;
  if (publishesOnly(profile)) return '--set outbox.store=postgres';
  const isElsewhere = effect !== undefined || inputs.get('effect.transactional')?.value === false;
  return isElsewhere ? '--store postgres' : '--database postgres';
}

/**
 * What to do after reading the summary. Empty if the design needs nothing else.
 * @param ownFlags the flags of this run that are not for `ddl`
 */
export function describeNextStep(plan: Plan, ownFlags: readonly string[]): readonly Inline[] {
  const problem = findProblem(plan);
  const { likelyLibrary } = plan.profile;
  if (likelyLibrary && awaitsLibrary(plan))
    return ['Next: plan again with ', { code: `--library ${likelyLibrary.id}` }, '. '];
  const owner = findOwner(plan.profile);
  if (problem === undefined && owner && !lacksCleanup(owner)) return [];
  const advised = writeValues(adviseInterval(plan)?.values ?? {});
  if (problem !== undefined) return describeReplanning(plan, problem, advised);
  const { tables, hasUniqueRow } = designOf(plan.selected);
  if ((tables.length === 0 && hasUniqueRow !== true) || (plan.review && !isKept(plan.review))) return [];
  if (!plan.profile.inputs.has('workload.throughput'))
    return ['Next: add ', { code: '--throughput' }, ', which gives the size and can change the design. '];
  const store = askForStore(plan);
  if (store !== undefined) return ['Next: add ', { code: store }, ' for CPU, IOPS and SQL. '];
  const argument = findArgument(plan);
  if (argument !== undefined) return ['Next: ', { code: `dedup-planner ddl ${argument} ${advised}`.trimEnd() }, '. '];
  const except = ownFlags.length === 0 ? '' : `, without ${ownFlags.join(', ')}`;
  return ['Next: ', { code: `dedup-planner ddl ${advised}`.trimEnd() }, ` with the same arguments${except}. `];
}
