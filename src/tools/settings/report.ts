// Renders the report of the `settings` command.
import type { SettingsDocument } from './document.ts';
import type { Fault } from '../../errors/input-error.ts';
import { printPlace } from '../../gate/setting-edits.ts';
import type { Level } from '../../model/index.ts';
import type { SettingsReading } from '../settings/index.ts';
import { nameKey, shortenPaths } from '../../profile/input-names.ts';
import type { Block, Cell, Section, Table } from '../../report/content.ts';
import { printWorkflowCommand } from '../../report/fleet/github.ts';
import { groupBy } from '../../report/group-by.ts';
import { markdownSections } from '../../report/markdown/blocks.ts';
import { renderSarif } from '../../report/ci/sarif.ts';
import { printExact } from '../../units/index.ts';
import { inputText, omitUndefined } from '../../report/template.ts';
import { renderSections } from '../../report/text/blocks.ts';
import type { Layout } from '../../report/text/wrap.ts';

/** Converts the result of reading configuration files to the JSON document from which every format is rendered. */
export function buildSettingsDocument(
  reading: SettingsReading,
  unread: readonly Fault[],
  version: string,
): SettingsDocument {
  return {
    schema: 'dedup-planner/settings/v1',
    version,
    files: reading.files
      .filter(({ file, kinds }) => kinds.length > 0 || reading.values.some(({ from }) => from?.file === file))
      .map(({ file, syntax, kinds }) => ({ file, syntax, kinds: [...kinds] })),
    ...(reading.filesScanned !== undefined && { filesScanned: reading.filesScanned }),
    values: reading.values.map(({ input, value, setting, place, from, isDefault, of }) => ({
      input,
      value: toJsonValue(value),
      setting,
      ...place,
      ...(from && { from }),
      ...(isDefault && { default: true }),
      ...(of !== undefined && { of }),
    })),
    questions: reading.questions.map(({ setting, place, why, input, among }) => ({
      setting,
      ...place,
      why,
      ...(input !== undefined && { input }),
      ...(among && { among: [...among] }),
    })),
    dead: reading.dead.map(({ place, ...rest }) => ({ ...rest, ...place })),
    conflicts: reading.conflicts.map(({ input, places }) => ({ input, places: [...places] })),
    findings: reading.findings.map((finding) => ({ ...finding })),
    unread: unread.map(({ place, position, message }) => ({
      file: position?.file ?? place,
      ...(position?.line !== undefined && { line: position.line }),
      why: message,
    })),
  };
}

const toJsonValue = (
  value: SettingsReading['values'][number]['value'],
): SettingsDocument['values'][number]['value'] => {
  if (typeof value !== 'object') return value;
  const numbers = value.filter((item) => typeof item === 'number');
  return numbers.length === value.length ? numbers : value.map(String);
};

/** The maximum number of rows in each list or table of the report. The JSON format has no limit. */
const maxRows = 200;

/** The one-line summary, such as `4 files: 12 settings read, 2 questions, 1 without effect, 3 findings`. */
export function summarizeSettings({
  files,
  values,
  questions,
  dead,
  conflicts,
  findings,
  unread,
}: SettingsDocument): string {
  const relevantFiles = files.filter(({ kinds }) => kinds.length > 0);
  const notRead = unread.length === 0 ? '' : `; ${formatCount(unread.length, 'source')} not read`;
  if (relevantFiles.length + questions.length === 0) return `No relevant settings found${notRead}`;
  const parts = [
    `${formatCount(values.length, 'setting')} read`,
    ...(questions.length === 0 ? [] : [formatCount(questions.length, 'question')]),
    ...(dead.length === 0 ? [] : [`${dead.length} without effect`]),
    ...(conflicts.length === 0 ? [] : [formatCount(conflicts.length, 'conflict')]),
    findings.length === 0 ? 'no findings' : formatCount(findings.length, 'finding'),
  ];
  return `${formatCount(relevantFiles.length, 'file')}: ${parts.join(', ')}${notRead}`;
}

const formatCount = (count: number, word: string): string =>
  `${count.toLocaleString('en')} ${word}${count === 1 ? '' : 's'}`;

/** The sections of the text and Markdown reports. */
export function buildSettingsSections(document: SettingsDocument): Section[] {
  const { files, values, questions, dead, conflicts, findings, unread } = document;
  return omitUndefined([
    findings.length === 0 ? describeChecked(document) : { title: 'Findings', blocks: groupByRule(findings) },
    listSection(
      'Open questions',
      questions.map(({ setting, why, input, among, ...place }) => ({
        about: among === undefined ? `${setting} (${printPlace(place)})` : among.join(', '),
        text: `${why}${input === undefined ? '' : ` (input: ${nameKey(input)})`}`,
      })),
    ),
    listSection(
      'Conflicts',
      conflicts.map(({ input, places }) => ({
        about: nameKey(input),
        text: `conflicting values at ${places.map(printPlace).join(' and ')}`,
      })),
    ),
    listSection(
      'Settings without effect',
      dead.map(({ setting, because, isSetting, ...place }) => ({
        about: `${setting} (${printPlace(place)})`,
        text: isSetting ? `ignored because of ${because}` : because,
      })),
    ),
    listSection(
      'Not read',
      unread.map(({ why, ...place }) => ({ about: printPlace(place), text: why })),
    ),
    ...files.map((file) => fileSection(file, values)),
    otherFilesSection(document),
  ]);
}

/** The "Findings" section if there are none. It says what was checked, so that it is not taken as a full review. */
function describeChecked({ values, questions, conflicts }: SettingsDocument): Section | undefined {
  if (values.length + questions.length + conflicts.length === 0) return undefined;
  const text =
    values.length === 0
      ? 'No value could be read, so none was checked.'
      : `None in the ${formatCount(values.length, 'setting')} below. Application code was not read. Rules that need a message rate run in plan --from.`;
  return { title: 'Findings', blocks: [{ kind: 'paragraph', text }] };
}

/** A finding's message without its location and setting name, for comparing the messages of one rule. */
const omitSubject = (finding: SettingsDocument['findings'][number]): string =>
  finding.message.replace(printPlace(finding), '').replace(finding.setting, '');

/** One block per rule, followed by the other places where the rule applies. */
function groupByRule(findings: SettingsDocument['findings']): Block[] {
  return groupBy(findings, ({ rule }) => rule).flatMap(([first, ...others]): Block[] => {
    const { rule, level, advice } = first;
    const message = first.message.includes(printPlace(first))
      ? first.message
      : `${printPlace(first)}: ${first.message}`;
    const block: Block = { kind: 'finding', level, rule, message, advice: shortenPaths(advice) };
    const items = others.slice(0, maxRows).map((other) => ({
      mark: '•',
      about: `Also at ${printPlace(other)}`,
      text: omitSubject(other) === omitSubject(first) ? other.setting : other.message,
    }));
    return items.length === 0 ? [block] : [block, { kind: 'list', items }, ...noteOmittedRows(others.length)];
  });
}

/** Counts the files that the report does not mention elsewhere. */
function otherFilesSection(document: SettingsDocument): Section | undefined {
  const { files, filesScanned = files.length, values, questions, dead, conflicts, findings, unread } = document;
  const places = [
    values,
    values.flatMap(({ from }) => from ?? []),
    questions,
    dead,
    findings,
    unread,
    conflicts.flatMap((conflict) => conflict.places),
  ];
  const mentioned = new Set(places.flat().map(({ file }) => file));
  const count = filesScanned - mentioned.size;
  if (count <= 0) return undefined;
  const detected = new Set(files.flatMap(({ file, kinds }) => (mentioned.has(file) ? [] : kinds)));
  const note = detected.size === 0 ? '' : ` Detected: ${[...detected].join(', ')}.`;
  return {
    title: 'Other files',
    blocks: [{ kind: 'paragraph', text: `${formatCount(count, 'file')} without relevant values.${note}` }],
  };
}

/** The table of one file's settings, with the profile input and value that each maps to. */
function fileSection(
  { file, kinds }: SettingsDocument['files'][number],
  values: SettingsDocument['values'],
): Section | undefined {
  const fileValues = values.filter((value) => value.file === file);
  if (fileValues.length === 0) return undefined;
  const rows = fileValues
    .slice(0, maxRows)
    .map(({ line, setting, value, input, from, default: isDefault, of }): Cell[] => {
      const notes = [
        ...(of === undefined ? [] : [`for ${of}`]),
        ...(isDefault ? ['default'] : []),
        ...(from === undefined ? [] : [`from ${printPlace(from)}`]),
      ];
      const name = notes.length === 0 ? setting : `${setting} (${notes.join(', ')})`;
      return [String(line), name, inputText({ path: input, value }, printExact), { code: nameKey(input) }];
    });
  const table: Table = {
    kind: 'table',
    columns: ['line', 'setting', 'value', 'input'].map((head) => ({ head, align: 'left' })),
    rows,
  };
  return {
    title: `${file} (${kinds.join(', ')})`,
    blocks: [table, ...noteOmittedRows(fileValues.length)],
  };
}

function listSection(
  title: string,
  items: readonly { readonly about: string; readonly text: string }[],
): Section | undefined {
  if (items.length === 0) return undefined;
  const shown = items.slice(0, maxRows).map((item) => ({ mark: '•', ...item }));
  return { title, blocks: [{ kind: 'list', items: shown }, ...noteOmittedRows(items.length)] };
}

/** The note about omitted rows, if a list of `count` rows exceeds the limit. */
const noteOmittedRows = (count: number): readonly Block[] =>
  count <= maxRows
    ? []
    : [
        {
          kind: 'paragraph',
          text: `${(count - maxRows).toLocaleString('en')} more not shown. Use --format json to list all.`,
        },
      ];

/** Renders the report as text for a terminal or a CI log. */
export const renderSettingsText = (document: SettingsDocument, layout: Layout): string =>
  renderSections(summarizeSettings(document), buildSettingsSections(document), layout);

export const renderSettingsMarkdown = (document: SettingsDocument): string =>
  markdownSections(`Settings: ${summarizeSettings(document)}`, buildSettingsSections(document));

export const renderSettingsSarif = (document: SettingsDocument): string =>
  renderSarif(document.findings, document.version);

const commands = { failure: 'error', warning: 'warning', info: 'notice' } as const satisfies Record<Level, string>;

/** Renders one GitHub Actions annotation per finding, followed by the one-line summary. */
export function renderSettingsGithub(document: SettingsDocument): string {
  const annotations = document.findings.map(({ rule, level, message, file, line }) =>
    printWorkflowCommand({
      command: commands[level],
      title: `dedup-planner: ${rule}`,
      place: { file, line },
      text: message,
    }),
  );
  return `${[...annotations, summarizeSettings(document)].join('\n')}\n`;
}
