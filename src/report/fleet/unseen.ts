import { needsReview, printPlace } from '../../gate/setting-edits.ts';
import type { UnseenEdit } from '../../model/index.ts';
import { nameKey } from '../../profile/input-names.ts';
import type { Remark } from './remarks.ts';

/** A resource can join or leave a route although its own text is unchanged. */
function describeChange({ baseLine, isNew, isResource }: UnseenEdit): string {
  if (isResource) return isNew ? 'is new on the route' : 'is no longer on the route';
  return isNew ? 'was added' : baseLine === undefined ? 'was edited' : 'was removed';
}

/**
 * Describes a configuration edit that the compared plans do not reflect: the file is no longer listed in the profile,
 * the planner cannot read the setting, it is part of the route, or a stated input overrides it. `base` and `head` are
 * the old and the new value.
 */
export function describeUnseen(edit: UnseenEdit): Remark {
  const { kind, setting, file, baseLine, input = '', base = 'not set', head = 'not set' } = edit;
  const about = needsReview(edit) ? 'Not judged' : 'Not checked';
  if (kind === 'removed-path')
    return { about, text: `The key "from" no longer names ${file}, so edits to those files are not checked.` };
  const place = printPlace(edit);
  if (kind === 'route') {
    const where = baseLine === undefined ? place : `${place}:${baseLine} in the baseline`;
    return { about, text: `${setting} (${where}) ${describeChange(edit)}. Review it yourself.` };
  }
  const earlier = baseLine === undefined ? '' : ` (line ${baseLine} in the baseline)`;
  const review = ['Review it yourself.', edit.advice ?? []].flat().join(' ');
  return kind === 'unread'
    ? {
        about,
        text: `An edit to ${place} affects ${setting}${earlier}, which the plan cannot read. ${review}`,
      }
    : {
        about,
        text: `${setting} (${place}) changed from ${base} to ${head}, but the plan uses the stated ${nameKey(input)}.`,
      };
}
