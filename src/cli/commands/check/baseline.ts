import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Counterpart, noBaseline } from '../../../gate/index.ts';
import type { Profile } from '../../../model/inputs.ts';
import { InputError, type ProfileSources } from '../../../profile/index.ts';
import { renewBaseline } from '../../../report/plan/snapshot.ts';
import { Cache } from '../../../tools/settings/cache.ts';
import { Configuration } from '../../profile/settings-files.ts';
import { planBaseline, prepareOperand } from './baseline-plan.ts';
import type { BaselineRequest, BaselineSource } from './baseline-source.ts';
import type { Io } from '../../io.ts';
import { readOperandText } from '../../gate/operand.ts';

/**
 * Reads `--baseline`: one plan or profile for everything that is planned, or a directory or git revision with a
 * counterpart of each profile.
 * @throws InputError if it does not exist, matches no profile, or is a single plan that cannot be read.
 */
export async function openBaseline(
  request: BaselineRequest,
  io: Io,
  ownSources: ProfileSources,
): Promise<BaselineSource> {
  const { operand, revision } = request;
  if (operand === undefined) return { find: () => Promise.resolve(noBaseline) };
  const sources = revision?.wrapSources(ownSources) ?? ownSources;
  const path = revision?.path ?? revision?.root ?? resolve(io.cwd, operand);
  const isPath = operand !== '-' && !operand.includes(':');
  if (isPath && !existsSync(path)) throw reportMissing(operand);
  if (operand !== '-' && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
    // Globbing would otherwise slow down every `plan` that has a budget.
    return (await import('./baseline-tree.ts')).openTree(operand, request, io, sources);
  const text = await readOperandText(revision ? path : operand, io);
  const configuration = new Configuration({}, io, sources, io.cwd);
  const plans = new Cache<Promise<Counterpart>>();
  const find: BaselineSource['find'] = (_profile, variant) =>
    plans.get([variant?.names, variant?.members], () =>
      planBaseline(text, prepareOperand(request, { io, sources, configuration, from: [] }, variant)),
    );
  // Plan the baseline now, so that an invalid one throws. In a directory, an invalid baseline is only marked as such.
  await find(undefined);
  return { find };
}

const reportMissing = (operand: string): InputError =>
  new InputError([
    {
      place: '--baseline',
      given: operand,
      message: `${operand} does not exist`,
      expected: 'a git revision, a directory, a profile, preset:NAME or a saved JSON plan',
      example: '--baseline origin/main',
    },
  ]);

/** Plans a saved baseline again with this version of the planner, so that an upgrade does not count as a change. */
export const renewCounterpart = (counterpart: Counterpart, head: Profile): Counterpart =>
  counterpart.kind === 'plan'
    ? {
        kind: 'plan',
        ...renewBaseline(counterpart, head),
        ...(counterpart.savedBy !== undefined && { savedBy: counterpart.savedBy }),
        ...(counterpart.renamedFrom !== undefined && { renamedFrom: counterpart.renamedFrom }),
      }
    : counterpart;
