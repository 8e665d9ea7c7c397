// Writes the "Next" line that ends a summary: the command to run or the flag to add.
import {
  type Correction,
  designOf,
  excludesStore,
  type Finding,
  findStore,
  isKept,
  type Plan,
  publishesOnly,
} from '../../model/index.ts';
import {
  findOwningLibrary,
  isExplicit,
  isStated,
  lacksCleanup,
  type Origin,
  type Profile,
} from '../../model/inputs.ts';
import type { Inline, Text } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { omitUndefined } from '../template.ts';
import { writeFlag } from './input-hints.ts';
import { quoteForShell } from '../../errors/shell-word.ts';

/** The command line of `plan`, from which the suggested `ddl` command is built. */
export interface Invocation {
  /** The given flags that apply only to `plan`, not to `ddl`. */
  readonly ownFlags: readonly string[];
  /** The remaining arguments. Absent if they cannot be repeated, as when the profile came from standard input. */
  readonly words?: readonly string[];
}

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
  // A preset that extends another has values from both, but its own name is enough to load them.
  const own = `--preset ${profile.name}`;
  if (origins.includes(own) && origins.every((origin) => origin?.startsWith('--preset '))) return own;
  return new Set(origins).size === 1 ? origins[0] : undefined;
}

/** The `ddl` command for the same service. Undefined if its arguments cannot be repeated. */
function writeDdl(plan: Plan, { words }: Invocation): string | undefined {
  const service = findArgument(plan) ?? words?.map(quoteForShell).join(' ');
  return service ? `dedup-planner ddl ${service}` : undefined;
}

function describeDdl({ ownFlags }: Invocation): readonly Inline[] {
  const except = ownFlags.length === 0 ? '' : `, without ${ownFlags.join(', ')}`;
  return ['Next: ', { code: 'dedup-planner ddl' }, ` with the same arguments${except}. `];
}

/**
 * If the fix changes the dedup store to one that the priced cloud service does not offer, returns a clause that tells
 * the user to drop the cost setting. The next run would reject it.
 */
function describeDroppedCost({ inputs, pricing }: Profile, corrections: readonly Correction[]): string {
  const store = corrections.find(({ input }) => input === 'inbox.store');
  if (store === undefined || !excludesStore(pricing, String(store.value))) return '';
  const origin = inputs.get('cost.service')?.origin;
  return `, and without ${origin?.kind === 'flag' ? origin.flag : 'the cost setting of your profile'}`;
}

/** The flags that tell the planner of a fix, or how to accept a problem that no input removes. */
function describeReplanning({ profile }: Plan, { rule, fix }: Finding): readonly Inline[] {
  const { inputs } = profile;
  // A fix that enlarges the database also rescales the utilization by other work. If the profile states no such
  // utilization, the new value is 0 and needs no flag.
  const option = fix?.options[0]?.filter(({ input, value }) => value !== 0 || inputs.has(input));
  if (option === undefined)
    return [
      'Next: apply the fix and plan again. If no input describes it, let a profile list ',
      { code: rule },
      ' under accept. ',
    ];
  const typed = option.map(({ input }) => {
    const origin = inputs.get(input)?.origin;
    return origin?.kind === 'flag' && isExplicit<string>(profile, input) ? origin.flag : undefined;
  });
  const code = option.map(({ input, value }, at) => writeFlag(input, value, profile, typed[at])).join(' ');
  const replaced = [...new Set(omitUndefined(typed))];
  // If the new flag differs from the one that the user typed, such as a broker's own setting name, name the old flag.
  // The user would not recognize that both set the same input.
  const isSame = typed.every((flag) => flag !== undefined && code.includes(flag));
  const old = isSame
    ? 'your value'
    : replaced.map((flag) => (code.includes(flag) ? `your ${flag}` : flag)).join(' and ');
  const instead = replaced.length > 0 ? ` in place of ${old}` : '';
  return ['Next: apply the fix and plan again with ', { code }, instead, `${describeDroppedCost(profile, option)}. `];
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

/** The next step in words, or `ddl` if it is to generate the code. Empty if there is nothing to fix, state or generate. */
function findNextStep(plan: Plan): readonly Inline[] | 'ddl' {
  const problem = findProblem(plan);
  const { likelyLibrary } = plan.profile;
  if (likelyLibrary && awaitsLibrary(plan))
    return ['Next: plan again with ', { code: `--library ${likelyLibrary.id}` }, '. '];
  const owner = findOwningLibrary(plan.profile);
  if (problem === undefined && owner && !lacksCleanup(owner)) return [];
  if (problem !== undefined) return describeReplanning(plan, problem);
  const { tables, hasUniqueRow } = designOf(plan.selected);
  if ((tables.length === 0 && hasUniqueRow !== true) || (plan.review && !isKept(plan.review))) return [];
  if (!plan.profile.inputs.has('workload.throughput'))
    return ['Next: add ', { code: '--throughput' }, ', which gives the size and can change the design. '];
  const store = askForStore(plan);
  if (store !== undefined) return ['Next: add ', { code: store }, ' for CPU, IOPS and SQL. '];
  return 'ddl';
}

/** What to do after reading the summary. */
export interface NextStep {
  /** A command for the first line. It must not be wrapped, so that it runs as it is copied. */
  readonly command?: string;
  readonly text: Text;
}

export function describeNextStep(plan: Plan, invocation: Invocation = { ownFlags: [] }): NextStep {
  const step = findNextStep(plan);
  const command = step === 'ddl' ? writeDdl(plan, invocation) : undefined;
  const words = step !== 'ddl' ? step : command === undefined ? describeDdl(invocation) : [];
  const text = [
    ...(command === undefined && words.length === 0 ? ['Next: '] : words),
    { code: '-o note.md' },
    ' writes a design note, and ',
    { code: '--full' },
    ' has the details.',
  ];
  return { ...(command !== undefined && { command }), text };
}
