// Every call of a module creates resources with the same labels, so they are named after their calls.
import { isDeadLetterName } from '../../../systems/setting.ts';
import { countOccurrences } from '../identity.ts';
import { type BlockOrigin, safeName, type SettingsSection } from '../section.ts';
import type { SettingEntry } from '../tree.ts';
import type { Instance } from './terraform-loops.ts';
import type { TerraformScope } from './terraform-scope.ts';

export interface DeclaredSection {
  readonly section: SettingsSection;
  readonly scope: TerraformScope;
  readonly entry: SettingEntry;
  /** Absent for the environment variables of a block. */
  readonly instance?: Instance;
}

const addKey = (label: string, key: string | undefined): string => (key === undefined ? label : `${label}.${key}`);

/** `billing`, `billing.queue`, `billing.queue.this`. */
function listPrefixes({ scope, entry, instance }: DeclaredSection): readonly string[] {
  const steps = [
    ...scope.listCalls().map(({ block, key }) => addKey(block.key, key)),
    addKey(entry.key, instance?.key),
  ];
  return steps.map((_step, index) => steps.slice(0, index + 1).join('.'));
}

/** A name that stands for one section leaves out no step that marks it as a dead-letter queue. */
function listCandidates(declared: DeclaredSection): readonly string[] {
  const prefixes = listPrefixes(declared);
  return prefixes.filter((prefix) => isDeadLetterName(prefix) === isDeadLetterName(prefixes.at(-1)));
}

function describeBlock(declared: DeclaredSection, isFollowed: boolean): BlockOrigin {
  const { scope, entry, instance } = declared;
  const [outermost, next] = scope.listCalls();
  const labels = [...new Set([entry.key, addKey(entry.key, instance?.key)])];
  if (outermost === undefined) return { labels, declaration: entry.place };
  const call = {
    names: [...new Set([outermost.block.key, ...listPrefixes(declared)])],
    place: outermost.block.place,
    module: (next?.caller ?? scope).module.folder,
    instance: outermost,
  };
  return { labels, call, ...(!isFollowed && { declaration: entry.place }) };
}

/** Gives each section the shortest prefix of its address that no other section of its kind has. */
export function nameSections(
  all: readonly DeclaredSection[],
  isFollowed: (file: string) => boolean,
): readonly SettingsSection[] {
  const identify = ({ scope }: DeclaredSection, part: string, prefix: string): string =>
    [(scope.listCalls()[0]?.caller ?? scope).module.folder, part, prefix].join('\n');
  const count = (some: readonly DeclaredSection[]): ReadonlyMap<string, number> =>
    countOccurrences(
      some.flatMap((each) => listCandidates(each).map((prefix) => identify(each, each.section.kind.part, prefix))),
    );
  // A module that can create either of two queues has only one for each call.
  const [amongAll, amongEnabled] = [count(all), count(all.filter(({ section }) => section.disabled === undefined))];
  return all.map((declared): SettingsSection => {
    const { section, entry, instance } = declared;
    const block = describeBlock(declared, isFollowed(entry.place.file));
    if (instance === undefined && block.call === undefined) return section;
    const counts = section.disabled === undefined ? amongEnabled : amongAll;
    const { part } = section.kind;
    // An event source is selected among the queues.
    const isFree = (prefix: string): boolean =>
      counts.get(identify(declared, part, prefix)) === 1 &&
      (part !== 'link' || !counts.has(identify(declared, 'source', prefix)));
    const candidates = listCandidates(declared);
    const name = safeName(candidates.find(isFree) ?? candidates.at(-1) ?? '');
    if (name === undefined) return { ...section, block };
    // Spring's variables are named after their container only if there are several.
    return section.container === undefined ? { ...section, block, name } : { ...section, block, container: name };
  });
}
