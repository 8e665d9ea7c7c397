// Plans one profile of a baseline, with the configuration files that belong to it.
import type { Counterpart } from '../../../gate/index.ts';
import { InputError, type ProfileSources } from '../../../profile/index.ts';
import { resolveKey } from '../../../profile/short-names.ts';
import type { SettingsVariant } from '../../../tools/settings/index.ts';
import { selectsPrices } from '../../flags.ts';
import { type OperandOptions, type OperandText, parseOperand } from '../../gate/operand.ts';
import type { Io } from '../../io.ts';
import type { Configuration } from '../../profile/settings-files.ts';
import type { BaselineRequest } from './baseline-source.ts';

/** Where the files of a baseline are read. */
interface BaselineFiles {
  readonly io: Io;
  readonly sources: ProfileSources;
  readonly configuration: Configuration;
  readonly from: readonly string[];
}

/** @param head the queue or consumer that the changed profile is checked with */
export function prepareOperand(
  { flags, planning, revision }: BaselineRequest,
  { io, sources, configuration, from }: BaselineFiles,
  head: SettingsVariant | undefined,
): OperandOptions {
  return {
    io,
    sources,
    prices: flags.filter(selectsPrices),
    ...(planning && { planning }),
    selectSettings: async (request) => {
      await revision?.prepare(request, sources);
      return matchVariant(await configuration.listVariants(request, from), head);
    },
  };
}

/**
 * Finds the baseline variant (the settings of one queue and its consumer) that corresponds to `head`, the variant being
 * checked. Names alone are not enough: a consumer has a `#NAME` suffix only while its files declare another one.
 */
async function matchVariant(
  earlier: readonly SettingsVariant[],
  head: SettingsVariant | undefined,
): Promise<SettingsVariant | undefined> {
  if (earlier.length === 0) return undefined;
  const { findSharedVariant } = await import('../../../tools/settings/shared-variant.ts');
  // Without a `head` variant, use the variant that a command which makes one plan would select in the baseline.
  const shared = head === undefined ? findSharedVariant(earlier) : undefined;
  const primary = earlier.filter(({ isSecondary }) => !isSecondary);
  const [queue, ...others] = (head?.names.length ? head.names : head?.evidence?.queues) ?? [];
  const match =
    shared ??
    earlier.find(({ names }) => names.join('+') === head?.names.join('+')) ??
    (primary.length === 1 && !head?.isSecondary ? primary[0] : undefined) ??
    earlier.find(({ names }) => names.length > 0 && names.every((name) => head?.members?.includes(name))) ??
    // A Terraform for_each that can no longer be evaluated yields one queue, named after its block. Match that queue
    // with an earlier instance of the block.
    earlier.find(({ members }) => others.length === 0 && queue !== undefined && members?.includes(queue)) ??
    findRenamed(primary, head);
  // Drop the baseline's conflicts between settings, so that a change which resolves them can still be compared.
  return { names: [], layer: new Map(), findings: [], ...match, conflicts: [] };
}

/** If one queue is gone and `head` is the only new one, that has taken its place. */
function findRenamed(
  earlier: readonly SettingsVariant[],
  head: SettingsVariant | undefined,
): SettingsVariant | undefined {
  const [before = [], after = []] = [earlier[0], head].map((variant) => variant?.evidence?.queues);
  const [gone, added] = [
    before.filter((name) => !after.includes(name)),
    after.filter((name) => !before.includes(name)),
  ];
  const isOnly = (names: readonly string[], variant: SettingsVariant | undefined): boolean =>
    names.length === 1 && names.every((name) => variant?.members?.includes(name));
  return isOnly(added, head) ? earlier.find((variant) => isOnly(gone, variant)) : undefined;
}

/**
 * Plans the baseline. The cloud service that `--cost` names may not offer the baseline's dedup store. After an input
 * error, the baseline is therefore planned without that service, so that its other metrics can still be compared.
 */
export async function planBaseline(text: OperandText, options: OperandOptions): Promise<Counterpart> {
  try {
    return { kind: 'plan', ...(await parseOperand(text, options)) };
  } catch (error) {
    const prices = options.prices.filter(({ path }) => resolveKey(path) !== 'cost.service');
    if (!(error instanceof InputError) || prices.length === options.prices.length) throw error;
    return planBaseline(text, { ...options, prices });
  }
}

export function markInvalid({ faults: [fault] }: InputError): Extract<Counterpart, { kind: 'missing' }> {
  const reason = fault === undefined ? 'unknown error' : `${fault.place}: ${fault.message}`;
  return { kind: 'missing', outcome: 'new', reason, isInvalid: true };
}
