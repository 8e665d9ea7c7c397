import { printChoice } from '../../model/inputs.ts';
import { commonInputs } from '../../profile/common-inputs.ts';
import { nameKey } from '../../profile/input-names.ts';
import type { Layer } from '../../profile/merge.ts';
import { keptForever, dedupTableWindowPath } from '../../profile/short-values.ts';
import type { Statement } from '../../profile/statement.ts';

/**
 * The order in which inherited values are named. The design, library and windows come first: if the flags describe
 * another service than the profile does, these are the values that can make its plan fail.
 */
const mostImportantFirst: readonly string[] = [
  'design',
  'library',
  'inbox.window',
  keptForever.path,
  dedupTableWindowPath,
  ...commonInputs,
];

const mostNamed = 3;

/** Only values that match are printed. This excludes URLs, connection strings and control characters. */
const plainValue = /^[\w .,%/-]{1,30}$/;

function rank({ path }: Statement): number {
  const index = mostImportantFirst.indexOf(path);
  return index < 0 ? mostImportantFirst.length : index;
}

/** Whether this is `window: forever`, which sets `practices.expiry`, whereas a duration sets `inbox.window`. */
const isForever = ({ path, short }: Statement): boolean => short?.name === 'window' && path === keptForever.path;

const printValue = (value: Statement): string =>
  `${value.short?.name ?? nameKey(value.path)}: ${isForever(value) ? 'forever' : printChoice(value.path, value.written)}`;

/**
 * Lists, for a notice to the user, the values that come from a profile file or preset and that no flag overrides.
 * Undefined if there are none.
 */
export function describeInherited(stated: Layer): string | undefined {
  const expiry = stated.get(keptForever.path);
  const hasForeverFlag = expiry?.origin.kind === 'flag' && isForever(expiry);
  const inherited = [...stated.values()]
    .filter(({ path }) => !(hasForeverFlag && path === 'inbox.window'))
    .filter(({ origin }) => origin.kind === 'file' || origin.kind === 'preset')
    .toSorted((one, other) => rank(one) - rank(other))
    // One profile key can set several inputs. Count each key once.
    .filter((each, _index, all) => each === all.find(({ origin }) => origin === each.origin));
  if (inherited.length === 0) return undefined;
  const named = inherited.filter(({ written }) => plainValue.test(written)).slice(0, mostNamed);
  const others = inherited.length - named.length;
  if (named.length === 0) return others === 1 ? '1 value' : `${others} values`;
  return `${named.map(printValue).join(', ')}${others > 0 ? ` and ${others} more` : ''}`;
}
