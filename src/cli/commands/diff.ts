import { designKey, diffPlans } from '../../gate/index.ts';
import { plan, type PlanSnapshot } from '../../model/index.ts';
import { type Fault, InputError, loadProfile } from '../../profile/index.ts';
import { snapshotPlan, snapshotSavedPlan } from '../../report/snapshot.ts';
import { command } from '../command.ts';
import { profileSources } from '../../files/profile-files.ts';
import { costFlags, fromFlag, readCostFlags, reportFlags } from '../flags.ts';
import { type PlanOperand, readOperand } from '../operand.ts';
import { report } from '../skeleton.ts';

const example = 'dedup-planner diff main.json service.yaml';

/** `dedup-planner diff`: what changed from one plan to another. */
export const diff = command({
  positionals: {
    BASE: { type: 'string', describe: 'A profile, preset:NAME, a plan saved as JSON, or - for standard input' },
    HEAD: {
      type: 'string',
      describe: 'The plan to compare with BASE. With --from, defaults to BASE with those settings applied.',
    },
  },
  flags: { ...fromFlag, ...costFlags, ...reportFlags('diff') },
  examples: [
    ['diff preset:payments-ledger service.yaml', 'Compare your profile with a preset'],
    ['diff main.json service.yaml --format markdown', 'Compare a saved plan with the current profile'],
    ['diff service.yaml --from infra/', 'Find differences between a profile and the configuration files'],
  ],
  run: ({ BASE: base, HEAD: head, ...args }, io) =>
    report(
      {
        document: 'diff',
        read: async () => {
          const { from } = args;
          if (base === undefined || (head === undefined && from === undefined)) {
            throw new InputError([oneIsMissing(base === undefined)]);
          }
          if (base === '-' && head === '-') throw new InputError([bothFromInput]);
          const sources = profileSources(io.cwd, io.filesRead);
          if (from === undefined) return bothSides([base, head ?? ''], (operand) => readOperand(operand, io, sources));
          const { labelSource, readLayer, refuseConflicts } = await import('../settings-files.ts');
          const variant = await readLayer(from, io, args.table);
          const agreed = (operand: PlanOperand): PlanOperand => {
            if (operand.kind === 'planned') refuseConflicts(variant, operand.profile);
            return operand;
          };
          if (head !== undefined) {
            return bothSides([base, head], async (operand) =>
              agreed(await readOperand(operand, io, sources, variant.layer)),
            );
          }
          const written = await readOperand(base, io, sources);
          const profile = loadProfile({ settings: variant.layer, base: written.profile }, sources);
          const name = `${written.name} with ${from.map(labelSource).join(', ')}`;
          return { base: written, head: agreed({ kind: 'planned', name, profile, plan: plan(profile) }) };
        },
        compute: (sides) => {
          const flags = readCostFlags(args);
          const price = (operand: PlanOperand): PlanOperand => {
            if (flags.length === 0 || operand.kind === 'saved') return operand;
            const profile = loadProfile({ flags, base: operand.profile }, profileSources(io.cwd, io.filesRead));
            return { ...operand, profile, plan: plan(profile) };
          };
          return diffPlans(snapshot(price(sides.base)), snapshot(price(sides.head)), (profile) =>
            designKey(plan(profile).recommendation),
          );
        },
      },
      args,
      io,
    ),
});

/** Reads both sides, so that the faults of both are told at once. */
async function bothSides(
  [base, head]: readonly [base: string, head: string],
  read: (operand: string) => Promise<PlanOperand>,
): Promise<{ readonly base: PlanOperand; readonly head: PlanOperand }> {
  const results = await Promise.allSettled([read(base), read(head)]);
  const [first, second] = results;
  if (first.status === 'fulfilled' && second.status === 'fulfilled') return { base: first.value, head: second.value };
  const faults = results.flatMap((result) => {
    if (result.status === 'fulfilled') return [];
    if (result.reason instanceof InputError) return result.reason.faults;
    throw result.reason;
  });
  throw new InputError(faults);
}

function snapshot(operand: PlanOperand): PlanSnapshot {
  return operand.kind === 'planned'
    ? snapshotPlan(operand.name, operand.plan)
    : snapshotSavedPlan(operand.name, operand.saved);
}

function oneIsMissing(both: boolean): Fault {
  const message = both ? 'missing BASE and HEAD arguments' : 'missing HEAD argument';
  return {
    place: 'dedup-planner diff',
    message,
    expected: 'BASE and HEAD, each a profile, preset:NAME, a saved JSON plan or -',
    example,
  };
}

const bothFromInput: Fault = {
  place: 'dedup-planner diff',
  message: 'BASE and HEAD cannot both be standard input',
  expected: 'a file or preset:NAME for the other',
  example,
};
