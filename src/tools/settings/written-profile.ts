// Writes the values from configuration files to a profile, for `settings --write`. A layer is the set of those values,
// by input path.
import { Document, isMap, isSeq, stringify } from 'yaml';
import { inputAt, isOmitted, type ResolvedInput, printChoice } from '../../model/inputs.ts';
import { noSources, type ProfileText, readStatedInputs, type SettingsValue } from '../../profile/index.ts';
import { writeValue } from '../../profile/written-value.ts';
import type { SettingsReading } from './index.ts';
import type { SettingsLayer } from './profile-layer.ts';
import type { Place } from './tree.ts';
import { findSourceKind } from '../../profile/short-values.ts';

const headerComment = ` A dedup-planner profile generated from configuration files. Comments give the source of each value.
 Configuration files do not contain the message rate. Add it before planning:
 throughput: 2000 msg/s`;

/**
 * Renders a new YAML profile. Comments give the setting and location of each value, and list the open questions. The
 * profile gives the same plan as the configuration files do.
 */
export function renderNewProfile({ layer, questions, conflicts }: SettingsReading): string {
  const document = new Document({});
  const inputs = listDeclaredInputs(layer);
  for (const input of inputs)
    if (applies(layer, input.path)) document.setIn(input.path.split('.'), createYamlNode(input));
  document.commentBefore = layer.has('workload.throughput')
    ? ' A dedup-planner profile. Comments give the source of each value.'
    : headerComment;
  const openQuestions = [
    ...inputs.filter(({ path }) => !applies(layer, path)).map(describeInapplicable),
    ...conflicts.map(({ input, places }) => `${input}: conflicting values at ${places.map(formatPlace).join(' and ')}`),
    ...questions.map(({ setting, place, why, input, among }) =>
      among === undefined
        ? `${input === undefined ? '' : `${input}: `}${setting} (${formatPlace(place)}): ${why}`
        : `one of ${among.join(', ')}: ${why}`,
    ),
  ];
  const text = document.toString({ lineWidth: 0 }).replace(/^\{\}\n/m, '');
  const comments =
    openQuestions.length === 0
      ? []
      : ['', '# Open questions:', ...openQuestions.map((line) => `# - ${collapseWhitespace(line)}`), ''];
  return `${text.trimEnd()}\n${comments.join('\n')}`;
}

/** Updates an existing profile with the values from configuration files. The rest of its text is unchanged. */
export function updateProfileText({ name, text }: ProfileText, { layer }: SettingsReading): string {
  const sourceKind = findSourceKind((path) => layer.get(path));
  const stated = readStatedInputs({ profile: { name, text } }, noSources);
  // A default replaces only an earlier copy of its setting, which has the name of the file in its comment.
  const replacesOwnValue = (input: ResolvedInput): boolean => {
    const own = stated.get(input.path)?.origin;
    if (!isOmitted(input) || input.origin.kind !== 'setting' || own?.kind !== 'file') return false;
    return text.split('\n')[own.line - 1]?.includes(`${input.origin.file}:`) !== true;
  };
  // A new key is inserted at the top of its YAML mapping, so the inputs are written in reverse order.
  return listDeclaredInputs(layer)
    .filter((input) => applies(layer, input.path) && !replacesOwnValue(input))
    .toReversed()
    .reduce((profileText, input) => {
      const { path, written, origin } = input;
      const value =
        inputAt(path)?.kind === 'records'
          ? JSON.stringify(input.value)
          : stringify(toYamlValue(input), { collectionStyle: 'flow', lineWidth: 0 }).trimEnd();
      // `writeValue` replaces an existing comment if it starts with this text, and keeps any other.
      const commentPrefix = origin.kind === 'setting' ? collapseWhitespace(origin.setting) : written;
      return writeValue(
        name,
        profileText,
        { path, value, comment: describeSource(input) ?? written, commentPrefix },
        sourceKind,
      );
    }, text);
}

const listDeclaredInputs = (layer: SettingsLayer): readonly SettingsValue[] =>
  [...layer.values()].filter(({ path }) => inputAt(path) !== undefined);

/**
 * Whether an input applies. Some apply only if another input has a certain value, such as `inbox.store: redis`. That
 * condition is checked against the layer, or else against the default of the other input.
 */
function applies(layer: SettingsLayer, path: string): boolean {
  const condition = conditionOf(layer.get(path), path);
  if (condition === undefined) return true;
  const declaration = inputAt(condition.path);
  const defaultValue = declaration !== undefined && 'default' in declaration ? declaration.default : undefined;
  const value = layer.get(condition.path)?.value ?? defaultValue;
  return typeof value === 'string' && condition.is.includes(value);
}

const conditionOf = (input: SettingsValue | undefined, path: string) => input?.onlyWhen ?? inputAt(path)?.onlyWhen;

/** Describes a value that is left out of the profile because its condition is not met. */
function describeInapplicable(input: SettingsValue): string {
  const { path, written, origin } = input;
  const { path: other = '', is = [] } = conditionOf(input, path) ?? {};
  const from = origin.kind === 'setting' ? ` (${origin.setting}, ${formatPlace(origin)})` : '';
  return `${path}: ${written}${from} applies only with ${other}: ${is.join(' or ')}`;
}

function createYamlNode(input: ResolvedInput): unknown {
  const node = new Document(toYamlValue(input)).contents;
  const source = describeSource(input);
  if (isSeq(node) && node.items.every(isMap)) {
    for (const item of node.items) item.flow = true;
    node.commentBefore = ` ${source ?? ''}`;
  } else if (node !== null && source !== undefined) {
    node.comment = ` ${source}`;
    if ('flow' in node) node.flow = true;
  }
  return node;
}

/** The value to serialize: a boolean or list of objects as it is, and anything else as text, such as `30 s`. */
function toYamlValue({ path, value, written }: ResolvedInput): ResolvedInput['value'] {
  if (typeof value === 'boolean' || inputAt(path)?.kind === 'records') return value;
  return Array.isArray(value) ? written.slice(1, -1).split(', ') : printChoice(path, written);
}

/** The setting that a value comes from, and its place. */
function describeSource({ origin }: ResolvedInput): string | undefined {
  if (origin.kind !== 'setting') return undefined;
  return `${collapseWhitespace(origin.setting)}${origin.isDefault === true ? ' is not set (default)' : ''}, ${formatPlace(origin)}`;
}

const formatPlace = ({ file, line }: Place): string => `${collapseWhitespace(file)}:${line}`;

/** Collapses whitespace and control characters, because a line break in a file name would end the YAML comment. */
const collapseWhitespace = (text: string): string => text.replaceAll(/[\p{Control}\s]+/gu, ' ');
