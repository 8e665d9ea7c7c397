// Applies the `library` input, which names an inbox or outbox library: adds the library's defaults and table layout to
// a profile. A layer holds the input values of one source, such as the flags, a file or a preset.
import type { Fault } from '../errors/input-error.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { findEngine, listDesignsNamed, showsCleanup } from '../model/index.ts';
import { inputAt, type Library, listRecords, type Origin, type Profile, type TableSection } from '../model/inputs.ts';
import { findLibrary, libraries, recognizeTable } from '../systems/libraries.ts';
import { findClosestMatch } from '../units/index.ts';
import { FaultList } from './fault-list.ts';
import { nameKey } from './input-names.ts';
import { parseFlagValue } from './input-tree.ts';
import { type Layer, merge } from './merge.ts';
import { systemProvenance, locationOf } from './provenance.ts';
import type { Statement } from './statement.ts';
import { findSystemNamed } from './system-names.ts';
import { readValue } from './value.ts';
import { findOwnStore } from './reconcile.ts';

const filterLayer = (layer: Layer, keeps: (statement: Statement) => boolean): Layer =>
  new Map([...layer].filter(([, statement]) => keeps(statement)));

/** The id of the store that has the library's table. */
function findLibraryStore({ section, store }: Library, statedInputs: Layer): string {
  const [own, effect] = [`${section}.store`, 'effect.system'].map((path) => findEngine(statedInputs.get(path)?.value));
  // If the effect's system has no transactions, as with a cache, the library's table is still in a database.
  return (
    own?.id ?? (effect?.transactions === false ? undefined : findOwnStore(statedInputs.get('effect.system'))) ?? store
  );
}

const lacksStore = (library: Library | undefined, statedInputs: Layer): boolean =>
  library?.unsupportedStores?.includes(findLibraryStore(library, statedInputs)) === true;

/** The library that the profile names, unless it cannot use the store, or does not build the stated design. */
function selectLibrary(statedInputs: Layer): Library | undefined {
  const library = findLibrary(statedInputs.get('library')?.written);
  if (library?.section !== 'inbox') return library;
  if (lacksStore(library, statedInputs)) return undefined;
  const stated = [statedInputs.get('design'), statedInputs.get('practices.reliesOn')].find(
    (each) => each && each.origin.kind !== 'preset',
  );
  const own = listDesignsNamed(library.defaults.design ?? '');
  const isBuilt =
    typeof stated?.value !== 'string' || listDesignsNamed(stated.value).some((design) => own.includes(design));
  return isBuilt && statedInputs.get('effect.kind')?.value !== 'none' ? library : undefined;
}

/** The known library whose table matches the inbox or outbox table that the profile declares, if any. */
function recognize(statedInputs: Layer, section: TableSection): Library | undefined {
  const columns = statedInputs.get(`${section}.table.columns`);
  const names = listRecords(columns?.value).map(({ name = '' }) => name);
  return columns && recognizeTable(nameTable(columns.origin), names);
}

const nameTable = (origin: Origin | undefined): string => (origin?.kind === 'setting' ? origin.setting : '');

/** Matches the inputs with which a preset describes its own table and handler. A library replaces those. */
const ofOwnTable: Readonly<Record<TableSection, RegExp>> = {
  inbox:
    /^(?:design|inbox\.(?:store|window|row|key|columns|indexes|table|retention|shortWindow|claim|messagesPer|unique)|practices\.(?:reliesOn|marker|uniqueness|expiry|fence))/,
  outbox: /^(?:design|outbox\.(?:store|row|key|columns|indexes|table|retention|mark|payload))/,
};

/**
 * Removes from the layers what a library replaces: a preset's table inputs, and a preset's values for which the library
 * has defaults. If the library's outbox or message log table was read as an inbox, those inbox inputs are removed too.
 */
export function withoutReplaced(layers: readonly Layer[]): readonly Layer[] {
  if (!layers.some((layer) => layer.has('library'))) return layers;
  const statedInputs = merge(layers);
  const library = selectLibrary(statedInputs);
  if (library === undefined) return layers;
  const isLog = library.section === 'outbox' && recognize(statedInputs, 'inbox') === library;
  const log = nameTable(statedInputs.get('inbox.table.columns')?.origin);
  const isReplaced = ({ path, origin }: Statement): boolean =>
    origin.kind === 'preset'
      ? ofOwnTable[library.section].test(path) || path in library.defaults
      : isLog && nameTable(origin) === log && /^inbox\.(?:table|measured|rowsToday|key)/.test(path);
  return layers.map((layer) => filterLayer(layer, (statement) => !isReplaced(statement)));
}

/**
 * Some defaults say that a library lacks a feature, such as cleanup. Each key is such a default, which is dropped if
 * the user sets an input that matches the pattern, because that shows that the user has added the feature.
 */
const addedBy: Readonly<Record<string, RegExp>> = {
  'practices.expiry': /^inbox\.(?:window|retention\.(?:kind|interval|batch))/,
  'outbox.retention.kind': /^outbox\.rowRetention/,
  'practices.reliesOn': /^(?:design|inbox\.table\.columns)/,
};

function listValues(library: Library, statedInputs: Layer): Readonly<Record<string, string>> {
  const { section, table, defaults, defaultsOn } = library;
  const store = findLibraryStore(library, statedInputs);
  const userPaths = [...filterLayer(statedInputs, ({ origin }) => origin.kind !== 'preset').keys()];
  const [deleted = 0, rows = 0] = ['deletedRows', 'rows'].map((name) =>
    Number(statedInputs.get(`inbox.measured.${name}`)?.value),
  );
  if (showsCleanup(deleted, rows)) userPaths.push('inbox.retention.kind');
  // A library's row retention is enforced by its cleanup, so that default is dropped if keys never expire.
  const isUncleaned = statedInputs.get('practices.expiry')?.value === 'none';
  const kept = Object.entries(defaults).filter(
    ([path]) => !userPaths.some((each) => addedBy[path]?.test(each)) && !(isUncleaned && path === 'inbox.rowRetention'),
  );
  return {
    'inbox.store': store,
    [`${section}.store`]: store,
    ...Object.fromEntries(kept),
    ...defaultsOn?.[store],
    // Only names and types are set. The planner assumes the column widths, as for a table read from a schema file.
    ...(table &&
      !statedInputs.has(`${section}.table.columns`) && {
        [`${section}.table.columns`]: JSON.stringify(table.columns.map(({ name, type }) => ({ name, type }))),
        [`${section}.table.indexes`]: JSON.stringify(table.indexes),
      }),
  };
}

function readDefaults(library: Library, statedInputs: Layer): Layer {
  const provenance = systemProvenance(library.id, library.version, library.source);
  const statements = Object.entries(listValues(library, statedInputs)).map(([path, text]): [string, Statement] => {
    const declaration = inputAt(path);
    const tree = parseFlagValue(text, declaration, provenance, new FaultList());
    const reading = declaration && tree && readValue(path, declaration, tree);
    if (reading?.ok !== true) throw new Error(`library ${library.id} has an invalid value for ${path}: ${text}`);
    const { value, written } = reading;
    return [path, { path, value, written, origin: provenance.origin(undefined), ...provenance.where(undefined, path) }];
  });
  return new Map(statements);
}

function rejectUnknown(statement: Statement): Fault {
  const [given, ids] = [statement.written, libraries.map(({ id }) => id)];
  const suggestion = findClosestMatch(given, ids);
  const role = (['effect', 'source'] as const).find((each) => findSystemNamed(given)?.roles.includes(each));
  const key = role && nameKey(`${role}.system`);
  return {
    ...locationOf(statement),
    given,
    message: `"${given}" is not a known library. For another one, read its table with --from`,
    expected: `one of ${ids.join(', ')}`,
    ...(suggestion !== undefined && { suggestion }),
    ...(key && {
      message: `"${given}" is a system, not a library with a table of its own`,
      expected: `its name as the ${key}`,
      example: statement.origin.kind === 'flag' ? `--${key} ${quoteForShell(given)}` : `${key}: ${given}`,
    }),
  };
}

/** The error for a library's name that was given as the source system or the database. Undefined for other names. */
export function describeMisplacedLibrary(statement: Statement): Fault | undefined {
  const library = findLibrary(statement.written);
  const example = `${statement.origin.kind === 'flag' ? '--library' : 'library:'} ${library?.id}`;
  const expected = `${statement.path === 'effect.system' ? 'its database here, such as postgres' : 'its broker here, such as rabbitmq'}, and the library as a separate input`;
  return (
    library && {
      ...locationOf(statement),
      given: statement.written,
      message: `${library.name} is a library`,
      expected,
      example,
    }
  );
}

/** What `library` adds to a profile. */
interface LibraryDefaults {
  readonly layer: Layer;
  readonly faults: readonly Fault[];
  /** The catalogue entries of the library in use or, if none is named, of one whose table matches the profile's. */
  readonly records: Pick<Profile, 'library' | 'likelyLibrary' | 'unsupportedLibrary'>;
}

export function resolveLibrary(statedInputs: Layer): LibraryDefaults {
  const [name, library] = [statedInputs.get('library'), selectLibrary(statedInputs)];
  const named = findLibrary(name?.written);
  const likelyLibrary = recognize(statedInputs, 'inbox') ?? recognize(statedInputs, 'outbox');
  return {
    layer: library === undefined ? new Map() : readDefaults(library, statedInputs),
    faults: name !== undefined && named === undefined ? [rejectUnknown(name)] : [],
    records: {
      ...(library && { library }),
      ...(lacksStore(named, statedInputs) && { unsupportedLibrary: named }),
      ...(likelyLibrary && name === undefined && { likelyLibrary }),
    },
  };
}
