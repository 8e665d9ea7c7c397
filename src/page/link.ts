import type { Profile } from '../model/inputs.ts';
import { migratePath, migrateValue } from '../profile/migration.ts';
import type { Edits } from './edits.ts';

/** The edits in a link. `samePage` is false if the link was created on a page with other original inputs. */
export interface LinkEdits extends Edits {
  readonly samePage: boolean;
}

/**
 * Encodes edits as a URL fragment, such as `#set=inbox.window=24h&of=…` or `#preset=…&set=…`. `of` is a fingerprint of
 * `base`, the profile that the edits apply to.
 */
export function toFragment({ preset, changes }: Edits, base: Profile): string {
  if (preset === undefined && changes.size === 0) return '';
  const parameters = new URLSearchParams(preset === undefined ? {} : { preset });
  for (const [path, text] of changes) parameters.append('set', `${path}=${text}`);
  // A preset replaces the page's own inputs, so a link with a preset needs no fingerprint of them.
  if (preset === undefined) parameters.append('of', fingerprint(base));
  return `#${parameters.toString()}`;
}

/** Decodes the result of `toFragment`; undefined for a fragment without edits, such as the id of a section. */
export function fromFragment(fragment: string, base: Profile): LinkEdits | undefined {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ''));
  const settings = parameters.getAll('set').flatMap((setting) => {
    const separatorIndex = setting.indexOf('=');
    if (separatorIndex < 1) return [];
    const path = migratePath(setting.slice(0, separatorIndex));
    return [[path, migrateValue(path, setting.slice(separatorIndex + 1))] as const];
  });
  const preset = parameters.get('preset') ?? undefined;
  if (preset === undefined && settings.length === 0) return undefined;
  const baseFingerprint = parameters.get('of');
  const samePage = baseFingerprint === null || baseFingerprint === fingerprint(base);
  return { preset, changes: new Map(settings), samePage };
}

/** A short hash of a profile's inputs (32-bit FNV-1a). */
function fingerprint({ inputs }: Profile): string {
  const text = [...inputs.values()].map(({ path, value }) => `${path}=${JSON.stringify(value)}`).join('\n');
  let hash = 0x81_1c_9d_c5;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01_00_01_93);
  }
  return (hash >>> 0).toString(36);
}
