import type { Alternative } from './alternatives.ts';
import { type SettingsLayer } from './profile-layer.ts';
import type { UnreadFinder } from './unread.ts';

/** The consumers that set nothing of their own, in a file that configures another one or has already declared their like. */
export function listSecondary(among: readonly Alternative[], findUnread: UnreadFinder): ReadonlySet<Alternative> {
  const consumers = among.flatMap((alternative) => {
    const { evaluations } = alternative;
    const section = evaluations[0]?.section;
    // A resource with an id is a queue or a subscription, among which the user has to choose.
    if (section === undefined || section.ids.length > 0) return [];
    const said = evaluations.flatMap((each) =>
      [each.values, each.questions, each.dead, each.unlimited, findUnread(each)].flat(),
    );
    return {
      alternative,
      kind: section.kind,
      file: section.place.file,
      places: new Set(said.map(({ place }) => place)),
    };
  });
  const secondary = consumers.filter(({ kind, file, places }, at) =>
    consumers.some(
      (other, otherAt) =>
        other.file === file &&
        (other.places.size > places.size || (otherAt < at && other.kind === kind)) &&
        [...places].every((place) => other.places.has(place)),
    ),
  );
  return new Set(secondary.map(({ alternative }) => alternative));
}

/** Such a consumer is no sign that the settings of the service are in other files, so it gets no warning about that. */
export function markRead(layer: SettingsLayer): SettingsLayer {
  const [path, origin] = ['practices.settingsFound', layer.get('source.system')?.origin];
  return origin === undefined ? layer : new Map(layer).set(path, { path, value: true, written: 'true', origin });
}
