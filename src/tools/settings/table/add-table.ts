import { type InputValue, listRecords, type Profile, quantity, type TableSection } from '../../../model/inputs.ts';
import { schemaRules } from '../../../model/index.ts';
import type { SettingsValue } from '../../../profile/index.ts';
import { recognizeTable } from '../../../systems/libraries.ts';
import type { SettingsFinding, SettingsReading, SettingsVariant } from '../index.ts';
import { formatInputValue } from '../profile-layer.ts';
import type { Place } from '../tree.ts';
import { qualifyName, type TableReading } from './definition.ts';
import { interpretTable, listInputs, sanitizeName } from './table-inputs.ts';

const summarize = (value: InputValue): string[] =>
  listRecords(value).map(({ name, type, length, kind = '', columns = '' }) =>
    name === undefined ? `${kind} (${columns})` : [name, type, length].join(' ').trim(),
  );

/** What could not be read or had to be assumed, apart from column widths. */
export const listNotes = ({ table, notes = [] }: TableReading): string[] => [
  ...notes,
  ...table.indexes.flatMap(({ name, assumption }) =>
    assumption === undefined ? [] : `Index ${sanitizeName(name)} ${assumption}.`,
  ),
];

function suggestLibrary({ table }: TableReading): readonly string[] {
  const library = recognizeTable(
    table.name,
    table.columns.map(({ name }) => name),
  );
  return library ? [`This looks like the table of ${library.name}. Plan with --library ${library.id}.`] : [];
}

/** The files that define the table. */
export const listFiles = ({ table, copies = [] }: TableReading): string =>
  [table, ...copies].map(({ place }) => place.file.replaceAll(/\p{C}/gu, '_')).join(', ');

const findModule = (file: string): string | undefined => /^(.+)\/src\//.exec(file)?.[1];

/**
 * Whether `file` is in another module (the directory above `src/`) than all of the variant's settings. In a repository
 * of several services, a table defined in that file belongs to another service.
 */
function isOtherModule({ layer }: SettingsVariant, file: string): boolean {
  const own = findModule(file);
  const modules = [...layer.values()].flatMap(({ path, origin }) =>
    origin.kind === 'setting' && path !== 'practices.unread' ? (findModule(origin.file) ?? []) : [],
  );
  return own !== undefined && modules.length > 0 && !modules.includes(own);
}

/** The profile inputs (`layer`), findings and displayed values that one definition of a table contributes. */
interface TablePart extends Pick<SettingsReading, 'layer' | 'findings' | 'values'> {
  readonly setting: string;
  readonly place: Place;
}

function inspectTable(role: TableSection, source: TableReading): TablePart {
  const { place } = source.table;
  const setting = `table ${sanitizeName(qualifyName(source.table))}`;
  const inputs = listInputs(role, source);
  const layer = new Map<string, SettingsValue>(
    inputs.map(([path, value]) => [
      path,
      { path, value, written: formatInputValue(path, value), origin: { kind: 'setting', setting, ...place } },
    ]),
  );
  const profile: Profile = { inputs: layer };
  const subject = {
    profile,
    role,
    table: interpretTable(source.table),
    insertsPerSecond: quantity(profile, 'inbox.measured.insertRate'),
    rows: source.statistics?.rows,
  };
  const findings = schemaRules.flatMap(({ id, level, inspect }): SettingsFinding[] => {
    const found = inspect(subject);
    if (found === undefined) return [];
    const { at = '', ...problem } = found;
    const [, file = place.file, line = place.line] = /^(.*):(\d+)$/.exec(at) ?? [];
    return [{ rule: id, level, setting, file, line: Number(line), ...problem }];
  });
  const values = inputs.map(([input, value]) => ({
    input,
    value: typeof value === 'object' ? summarize(value) : value,
    setting,
    place,
  }));
  return { setting, place, layer, findings, values };
}

const extend = <Base extends Pick<SettingsVariant, 'layer' | 'findings'>>(
  base: Base,
  { layer, findings }: Pick<TablePart, 'layer' | 'findings'>,
): Base => ({
  ...base,
  layer: new Map([...base.layer, ...layer]),
  findings: [...base.findings, ...findings],
});

/**
 * Adds the inputs and findings of a table to `reading`, the result of reading configuration files. Each variant (a
 * queue with its clients) gets the definition from its own module. If the table is defined only in other modules, the
 * variant gets it only if the user passed `--table` (`isRequested`) or the files name at most one queue, client or
 * environment.
 */
export function addTable(
  reading: SettingsReading,
  role: TableSection,
  source: TableReading,
  isRequested: boolean,
): SettingsReading {
  const first = inspectTable(role, source);
  const { setting, place, layer } = first;
  const parts = [first, ...(source.copies ?? []).map((table) => inspectTable(role, { ...source, table }))];
  const files = parts.map(({ place: { file } }): SettingsReading['files'][number] => ({
    file,
    syntax: source.statistics ? 'database' : 'sql',
    kinds: [...(reading.files.find((each) => each.file === file)?.kinds ?? []), `${role} table`],
  }));
  return {
    ...extend(reading, { layer, findings: parts.flatMap(({ findings }) => findings) }),
    variants: reading.variants.map((variant) => {
      const own = parts.find((part) => !isOtherModule(variant, part.place.file));
      return own === undefined && !isRequested && reading.names.length > 1 ? variant : extend(variant, own ?? first);
    }),
    files: [...reading.files.filter(({ file }) => files.every((each) => each.file !== file)), ...files],
    values: [...reading.values, ...first.values],
    questions: [
      ...reading.questions,
      ...[...listNotes(source), ...suggestLibrary(source)].map((why) => ({ setting, place, why })),
    ],
  };
}
