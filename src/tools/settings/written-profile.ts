import { Document, isMap, isScalar, isSeq, type Pair, Scalar, stringify, YAMLMap } from 'yaml';
import { inputAt, type ResolvedInput } from '../../model/inputs.ts';
import type { ProfileText, SettingsValue } from '../../profile/index.ts';
import { writeValue } from '../../profile/written-value.ts';
import type { SettingsReading } from './index.ts';
import type { SettingsLayer } from './profile-layer.ts';
import type { Place } from './tree.ts';
import { findSourceKind } from '../../profile/short-values.ts';

const opening = ` A dedup-planner profile generated from configuration files. Comments give the source of each value.
 Configuration files do not contain the message rate. Add it before planning:
 throughput: 2000 msg/s`;

/**
 * What settings files say as a profile in YAML, with the place of every setting beside its value, and everything that
 * stays open in comments. Planning it gives the same plan as planning from the files.
 */
export function writtenProfile({ layer, questions, conflicts }: SettingsReading): string {
  const root = new YAMLMap();
  const known = knownIn(layer);
  for (const input of known) if (counts(layer, input.path)) put(root, input.path.split('.'), input);
  const document = new Document(root);
  document.commentBefore = layer.has('workload.throughput')
    ? ' A dedup-planner profile. Comments give the source of each value.'
    : opening;
  const open = [
    ...known.filter(({ path }) => !counts(layer, path)).map(unused),
    ...conflicts.map(({ input, places }) => `${input}: conflicting values at ${places.map(at).join(' and ')}`),
    ...questions.map(({ setting, place, why, input, among }) =>
      among === undefined
        ? `${input === undefined ? '' : `${input}: `}${setting} (${at(place)}): ${why}`
        : `one of ${among.join(', ')}: ${why}`,
    ),
  ];
  const text = document.toString({ lineWidth: 0 }).replace(/^\{\}\n/m, '');
  const comments =
    open.length === 0 ? [] : ['', '# Open questions:', ...open.map((line) => `# - ${onOneLine(line)}`), ''];
  return `${text.trimEnd()}\n${comments.join('\n')}`;
}

/** A profile with the values that settings files have; whatever else it says stays as it was written. */
export function updatedProfile({ name, text }: ProfileText, { layer }: SettingsReading): string {
  const sourceKind = findSourceKind((path) => layer.get(path));
  // A new key goes to the top of its section, so the last is written first.
  return knownIn(layer)
    .filter(({ path }) => counts(layer, path))
    .toReversed()
    .reduce((sofar, input) => {
      const { path, written, origin } = input;
      const value =
        inputAt(path)?.kind === 'records'
          ? JSON.stringify(input.value)
          : stringify(plain(input), { collectionStyle: 'flow', lineWidth: 0 }).trimEnd();
      const kind = origin.kind === 'setting' ? onOneLine(origin.setting) : written;
      return writeValue(name, sofar, { path, value, comment: sourceOf(input) ?? written, kind }, sourceKind);
    }, text);
}

const knownIn = (layer: SettingsLayer): readonly SettingsValue[] =>
  [...layer.values()].filter(({ path }) => inputAt(path) !== undefined);

/** Whether the plan of a profile with these values alone would use an input. */
function counts(layer: SettingsLayer, path: string): boolean {
  const condition = conditionOf(layer.get(path), path);
  if (condition === undefined) return true;
  const declaration = inputAt(condition.path);
  const standard = declaration !== undefined && 'default' in declaration ? declaration.default : undefined;
  const value = layer.get(condition.path)?.value ?? standard;
  return typeof value === 'string' && condition.is.includes(value);
}

const conditionOf = (input: SettingsValue | undefined, path: string) => input?.onlyWhen ?? inputAt(path)?.onlyWhen;

/** A value that counts only once something else is said of the service. */
function unused(input: SettingsValue): string {
  const { path, written, origin } = input;
  const { path: other = '', is = [] } = conditionOf(input, path) ?? {};
  const from = origin.kind === 'setting' ? ` (${origin.setting}, ${at(origin)})` : '';
  return `${path}: ${written}${from} applies only with ${other}: ${is.join(' or ')}`;
}

function put(section: YAMLMap, [key = '', ...rest]: readonly string[], input: ResolvedInput): void {
  if (rest.length === 0) {
    section.set(new Scalar(key), valueOf(input));
    return;
  }
  const existing = section.items.find((item: Pair) => isScalar(item.key) && item.key.value === key)?.value;
  const inner = isMap(existing) ? existing : new YAMLMap();
  if (inner !== existing) section.set(new Scalar(key), inner);
  put(inner, rest, input);
}

function valueOf(input: ResolvedInput): unknown {
  const node = new Document(plain(input)).contents;
  const source = sourceOf(input);
  if (isSeq(node) && node.items.every(isMap)) {
    for (const item of node.items) item.flow = true;
    node.commentBefore = ` ${source ?? ''}`;
  } else if (node !== null && source !== undefined) {
    node.comment = ` ${source}`;
    if ('flow' in node) node.flow = true;
  }
  return node;
}

/** A value as YAML has it: a list, a word for yes or no, or what a person writes. */
function plain({ path, value, written }: ResolvedInput): ResolvedInput['value'] {
  if (typeof value === 'boolean' || inputAt(path)?.kind === 'records') return value;
  return Array.isArray(value) ? written.slice(1, -1).split(', ') : written;
}

/** The setting that a value comes from, and its place. */
function sourceOf({ origin }: ResolvedInput): string | undefined {
  if (origin.kind !== 'setting') return undefined;
  return `${onOneLine(origin.setting)}${origin.isDefault === true ? ' is not set (default)' : ''}, ${at(origin)}`;
}

const at = ({ file, line }: Place): string => `${onOneLine(file)}:${line}`;

/** A line break in a file's name would end the comment. */
const onOneLine = (text: string): string => text.replaceAll(/[\p{Control}\s]+/gu, ' ');
