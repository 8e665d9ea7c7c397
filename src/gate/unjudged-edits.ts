// Compares every argument on the route of a service between the baseline (`base`) and the change (`head`), and lists
// the edits that no plan and no rule takes into account.
import type { SettingEdit, UnseenEdit } from '../model/index.ts';
import type { Evidence, Profile, RouteArgument, RouteResource } from '../model/inputs.ts';
import { locateEdit, subtract } from './edit-location.ts';

/** Something in the baseline and after the change. */
type Sides<Item> = readonly [before: readonly Item[], after: readonly Item[]];

function pairBy<Item>(sides: Sides<Item>, identify: (item: Item) => string): readonly Sides<Item>[] {
  const pairs = new Map<string, readonly [Item[], Item[]]>();
  for (const side of [0, 1] as const)
    for (const item of sides[side]) {
      const pair = pairs.get(identify(item)) ?? [[], []];
      pair[side].push(item);
      pairs.set(identify(item), pair);
    }
  return [...pairs.values()];
}

/** Resources are paired by their labels. Those of one kind whose labels have changed are compared together. */
function pairResources(sides: Sides<RouteResource>): readonly Sides<RouteResource>[] {
  const pairs = pairBy(sides, ({ kind, label }) => `${kind}\n${label}`);
  const isPaired = (pair: Sides<RouteResource>): boolean => pair.every(({ length }) => length > 0);
  const rest = pairs.filter((pair) => !isPaired(pair));
  return [
    ...pairs.filter(isPaired),
    ...pairBy([rest.flatMap(([before]) => before), rest.flatMap(([, after]) => after)], ({ kind }) => kind),
  ];
}

type UnjudgedEdit = SettingEdit & Pick<UnseenEdit, 'baseLine' | 'isNew' | 'isResource'>;

const describe = ({ setting, file, line }: RouteArgument | RouteResource, isDeleted: boolean): UnjudgedEdit => ({
  setting,
  file,
  ...(isDeleted ? { baseLine: line } : { line, isNew: true }),
});

function compareArgument(base: Profile, head: Profile, [before, after]: Sides<RouteArgument>): readonly UnjudgedEdit[] {
  const [removed, added] = [subtract(before, after), subtract(after, before)];
  const first = (added.length > 0 ? added : removed).find(({ isJudged }) => !isJudged);
  if (first === undefined || (first.isImplicit && Math.min(removed.length, added.length) === 0)) return [];
  if (before.length === 0 || after.length === 0) return [describe(first, after.length === 0)];
  // The edited line can be that of a variable.
  const { setting, file, line } = added.length > 0 ? first : (after[0] ?? first);
  const edit = locateEdit(base, head, removed, added);
  return [edit?.line === undefined ? { setting, file, line } : { ...edit, setting }];
}

function compareResources(
  base: Profile,
  head: Profile,
  [before, after]: Sides<RouteResource>,
): readonly UnjudgedEdit[] {
  const [was = [], is = []] = [before, after].map((side) => side.flatMap((each) => each.arguments));
  const edits = pairBy([was, is], ({ key }) => key).flatMap((pair) => compareArgument(base, head, pair));
  const isWhole = (before.length === 0 || after.length === 0) && edits.length > 1;
  return isWhole
    ? [...before, ...after].map((each) => ({ ...describe(each, after.length === 0), isResource: true }))
    : edits;
}

/** The resources of one side, without the files that only its own `from` names. Those were not edited. */
function listComparable(own: Evidence, other: Evidence): readonly RouteResource[] {
  const { paths = [] } = other;
  const hasMorePaths = (own.paths?.length ?? 0) > paths.length && paths.every((path) => own.paths?.includes(path));
  const resources = own.listResources?.() ?? [];
  // Two directories that `diff` compares have no file name in common.
  if (!hasMorePaths || ![...other.files.keys()].some((file) => own.files.has(file))) return resources;
  return resources.map((each) => ({ ...each, arguments: each.arguments.filter(({ file }) => other.files.has(file)) }));
}

const normalize = (setting: string): string => setting.toLowerCase().replaceAll(/[^a-z\d]/g, '');

/** An edit can be known under several keys, as `app.env.SPRING_KAFKA_X` and `spring.kafka.x`, or without its line. */
export function omitRepeats(edits: readonly UnjudgedEdit[], known: readonly UnjudgedEdit[]): readonly UnjudgedEdit[] {
  const identify = ({ setting, file, line, baseLine }: UnjudgedEdit) => ({
    key: normalize(setting),
    file,
    line: line ?? baseLine,
  });
  const seen = known.map(identify);
  return edits.filter((edit) => {
    const own = identify(edit);
    const isRepeat = seen.some(
      ({ key, file, line = own.line }) =>
        line === own.line && file === own.file && (key.endsWith(own.key) || own.key.endsWith(key)),
    );
    seen.push(own);
    return !isRepeat;
  });
}

export function listUnjudgedEdits(base: Profile, head: Profile): readonly UnjudgedEdit[] {
  const [before, after] = [base.evidence, head.evidence];
  if (before?.listResources === undefined || after?.listResources === undefined) return [];
  const isUnedited =
    before.files.size === after.files.size && [...after.files].every(([file, hash]) => before.files.get(file) === hash);
  if (isUnedited) return [];
  return pairResources([listComparable(before, after), listComparable(after, before)]).flatMap((pair) =>
    compareResources(base, head, pair),
  );
}
