// Leaves out queues and consumers that their configuration turns off. A section is the configuration of one queue,
// topic, function, client or server.
import type { Fault } from '../../errors/input-error.ts';
import type { SettingsSection } from './section.ts';
import { textOf } from './tree.ts';

/** Marks sections as not deployed, if there is a reason. */
export const disable = (
  sections: readonly SettingsSection[],
  disabled: string | undefined,
): readonly SettingsSection[] =>
  disabled === undefined ? sections : sections.map((section) => ({ ...section, disabled }));

/**
 * Why a section is disabled, such as `enabled is false`. Undefined if it is enabled. A setting such as `enabled` whose
 * value cannot be resolved counts as on.
 */
function findReason({ disabled, lines, otherLines = [] }: SettingsSection): string | undefined {
  const off = [...lines, ...otherLines].find(({ name, node }) =>
    /^(?:(?:enabled|create)=false|status=disabled)$/i.test(`${name}=${textOf(node)}`),
  );
  return disabled ?? (off && `${off.label} is ${textOf(off.node)}`);
}

/** Separates the disabled sections, except those that the user selected by name. */
export function skipDisabled(
  all: readonly SettingsSection[],
  requested: readonly string[],
): { readonly sections: readonly SettingsSection[]; readonly skipped: readonly Fault[] } {
  const sections: SettingsSection[] = [];
  const skipped: Fault[] = [];
  // Instances of one Terraform block share its label. If any instance is enabled, requesting that label must not also
  // select the disabled ones.
  const enabled = new Set(all.flatMap((each) => (findReason(each) === undefined ? (each.block?.labels ?? []) : [])));
  for (const section of all) {
    const { kind, name, place, block } = section;
    const names = [name ?? kind.id, ...(block?.labels.filter((label) => !enabled.has(label)) ?? [])];
    const reason = names.some((each) => requested.includes(each)) ? undefined : findReason(section);
    if (reason === undefined) sections.push(section);
    else {
      const message = `the ${kind.name}${name === undefined ? '' : ` "${name}"`} is disabled: ${reason}`;
      skipped.push({ place: `${place.file}:${place.line}`, position: place, message });
    }
  }
  return { sections, skipped };
}
