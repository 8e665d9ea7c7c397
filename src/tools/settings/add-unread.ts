import type { Fault } from '../../errors/input-error.ts';
import { describeUnread, unreadRule } from '../../model/index.ts';
import { type Evidence, listRecords, type UnreadTrace } from '../../model/inputs.ts';
import type { SettingsFinding, SettingsLayer } from './profile-layer.ts';
import type { UnreadSetting } from './section.ts';
import { listExcerpts } from './excerpts.ts';
import { scalar } from './tree.ts';

const path = 'practices.unread';

interface Result {
  readonly layer: SettingsLayer;
  readonly findings: readonly SettingsFinding[];
  readonly evidence?: Evidence;
}

export const toTrace = ({
  setting,
  place,
  node,
  excerpts = [],
  input,
  hidesInput,
  isFile,
}: UnreadSetting): UnreadTrace => ({
  setting,
  ...place,
  ...(hidesInput && input !== undefined && { input }),
  ...(isFile && { isFile }),
  excerpts: [...listExcerpts(scalar(setting, place)), ...(node ? listExcerpts(node) : excerpts)],
});

function toRecord(
  { setting, place, reason, input, defaultAt, belowWindow, only }: UnreadSetting,
  layer: SettingsLayer,
): Record<string, string> {
  const read = input === undefined ? undefined : layer.get(input);
  return {
    setting,
    at: `${place.file}:${place.line}`,
    ...(reason !== undefined && { reason }),
    ...(belowWindow !== undefined && { belowWindow }),
    ...(only !== undefined && { only }),
    // In a written profile, a value from the files would pass for the user's answer.
    ...(input !== undefined && read === undefined && { input }),
    ...(read !== undefined && defaultAt !== undefined && { input: read.path, default: read.written }),
  };
}

/** Adds a finding for each unread setting, and the input that carries them into a plan or a profile. */
export function addUnread<Base extends Result>(base: Base, all: readonly UnreadSetting[]): Base {
  const unread = [
    ...new Map(
      all.map((each) => [JSON.stringify([each.setting, each.place, each.defaultAt && each.input]), each]),
    ).values(),
  ];
  const [first] = unread;
  if (first === undefined) return base;
  const { layer, evidence } = base;
  const value = [...listRecords(layer.get(path)?.value), ...unread.map((each) => toRecord(each, layer))];
  const origin = layer.get(path)?.origin ?? { kind: 'setting', setting: first.setting, ...first.place };
  const findings = unread.map((each): SettingsFinding => {
    const { message, advice } = describeUnread([toRecord(each, layer)]);
    return { rule: unreadRule.id, level: unreadRule.level, setting: each.setting, ...each.place, message, advice };
  });
  // The instances of a module share their places, but not their values.
  const traces = all.filter(({ isUnlimited }) => !isUnlimited).map(toTrace);
  return {
    ...base,
    layer: new Map(layer).set(path, { path, value, written: JSON.stringify(value), origin }),
    findings: [...base.findings, ...findings],
    ...(evidence && { evidence: { ...evidence, unread: [...evidence.unread, ...traces] } }),
  };
}

/** A source that was not read can belong to any of the services. */
export const addUnreadSources = <Base extends Result & { readonly variants: readonly Result[] }>(
  reading: Base,
  unread: readonly UnreadSetting[],
): Base => ({
  ...addUnread(reading, unread),
  variants: reading.variants.map((variant) => addUnread(variant, unread)),
});

export const describeFault = (setting: string, { place, position, message }: Fault): UnreadSetting => ({
  setting,
  place: { file: position?.file ?? place, line: position?.line ?? 1 },
  reason: message,
});

/** @param hashes those of all files, by name */
export function describeUnreadFile(setting: string, fault: Fault, hashes: Evidence['files']): UnreadSetting {
  const unread = describeFault(setting, fault);
  return { ...unread, isFile: true, node: scalar(hashes.get(unread.place.file) ?? '', unread.place) };
}
