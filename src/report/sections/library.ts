import {
  findDeclaredTable,
  findStore,
  hasLibraryLayout,
  isOfRule,
  isSameName,
  type Plan,
  rowSizeBasis,
  storeName,
  storeOf,
} from '../../model/index.ts';
import type { Library } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import type { Section, Text } from '../content.ts';
import { paragraph, omitUndefined, composeSentence, templateText } from '../template.ts';

function describeVersion({ profile }: Plan, { name, version, store, section, table }: Library): string {
  const isRead = table !== undefined && !hasLibraryLayout(profile, section);
  const engine = isRead ? '' : ` on ${findStore(store)?.name}`;
  const other =
    isRead || storeOf(profile, section).id === store ? '' : ` On ${storeName(profile)}, its table can differ.`;
  return `The facts are for ${name} ${version}${engine}.${other}`;
}

function describeBody({ profile }: Plan, { section, table }: Library): string | undefined {
  const body = findDeclaredTable(profile, section)?.columns.find(({ name }) => isSameName(name, table?.body));
  if (body?.length === undefined || (section === 'inbox' && rowSizeBasis(profile) !== 'modelled')) return undefined;
  const size = printEstimate(body.length, 'B');
  return profile.inputs.has('source.messageSize')
    ? `Each row keeps its message of ${size}.`
    : `Each row keeps its message, taken as ${size} (--message-size).`;
}

/** The settings by which the user controls how long rows stay and when they go, and the work of that cleanup. */
function describeCleanup({ figures }: Plan, { section, settings = {} }: Library): string | undefined {
  const retention = settings[section === 'inbox' ? 'inbox.window' : 'outbox.rowRetention']?.name;
  const interval = settings[`${section}.retention.interval`]?.name;
  if (retention === undefined) return undefined;
  if (interval === undefined) return `${retention} sets the retention.`;
  const deletes = `${section}.deletesPerSecond` as const;
  const load = figures.has(deletes) ? `, which has to delete {${deletes}}` : '';
  return `${retention} sets the retention, and ${interval} the interval of the cleanup${load}.`;
}

/** What a reader must know about the library of a plan, the most important first. */
export function describeLibrary(plan: Plan): readonly Text[] {
  const { library } = plan.profile;
  if (library === undefined) return [];
  const limit = library.section === 'outbox' ? 'It removes no duplicates.' : undefined;
  const basis = omitUndefined([
    describeVersion(plan, library),
    limit,
    describeBody(plan, library),
    describeCleanup(plan, library),
  ]).join(' ');
  return omitUndefined([
    templateText(basis, plan),
    ...(library.notes ?? []).map((note) => composeSentence(plan, [note.slice(0, -1)])?.text),
  ]);
}

export function librarySection(plan: Plan): Section | undefined {
  const { library } = plan.profile;
  if (library === undefined) return undefined;
  const source = `Source: ${library.source} (${library.files.join(', ')}).`;
  return { title: 'Library', blocks: [library.summary, source].map(paragraph) };
}

/** Whether the user's table is probably that of a library, so that a verdict on it as their own would mislead. */
export const awaitsLibrary = ({ findings }: Plan): boolean =>
  findings.some((finding) => isOfRule(finding, 'table.cleanup-unknown') && finding.level !== 'info');
