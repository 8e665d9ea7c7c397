import * as v from 'valibot';

/** A saved document, or why it cannot be read. */
export type SavedResult<Document> =
  | { readonly ok: true; readonly document: Document }
  | { readonly ok: false; readonly message: string; readonly expected: string };

/** The schema of a JSON output format, whose `schema` field has a fixed value such as `dedup-planner/plan/v1`. */
export type SavedSchema<Document> = v.GenericSchema<unknown, Document> & {
  readonly entries: { readonly schema: { readonly literal: string } };
};

/**
 * Parses and validates a JSON document that this tool has saved.
 * @param schemas one for each version of the format that can be read, the current one first
 * @returns undefined if the text is not such a document, so that the caller can try to read it as a profile
 */
export function readSaved<Document>(
  text: string,
  ...schemas: readonly [SavedSchema<Document>, ...SavedSchema<Document>[]]
): SavedResult<Document> | undefined {
  // trimStart also removes a byte order mark, which JSON.parse would reject.
  const json = text.trimStart();
  if (!json.startsWith('{')) return undefined;
  const expectedFormat = parseFormatId(schemas[0].entries.schema.literal);
  let document: unknown;
  try {
    document = JSON.parse(json);
  } catch {
    // A profile in YAML flow style also starts with `{`, so report an error only if the text starts like a saved
    // document.
    if (!savedDocumentStart.test(json)) return undefined;
    return { ok: false, message: 'invalid JSON; the file may be truncated', expected: expectedFormat.expected };
  }
  const header = v.safeParse(v.object({ schema: v.pipe(v.string(), v.startsWith('dedup-planner/')) }), document);
  if (!header.success) return undefined;
  const schema = schemas.find(({ entries }) => entries.schema.literal === header.output.schema);
  if (schema === undefined)
    return { ok: false, ...describeMismatch(header.output.schema, expectedFormat, readToolVersion(document)) };
  const result = v.safeParse(schema, document);
  if (result.success) return { ok: true, document: result.output };
  const [issue] = result.issues;
  const place = v.getDotPath(issue) ?? 'top level';
  return {
    ok: false,
    message: `invalid saved ${expectedFormat.name}: ${place}: ${issue.message}`,
    expected: expectedFormat.expected,
  };
}

/** How every document of this tool begins. */
const savedDocumentStart = /^\{\s*"schema":\s*"dedup-planner\//;

/** A format id split into its parts: `dedup-planner/plan/v1` has the name `plan` and the version 1. */
interface Format {
  readonly name: string;
  readonly formatVersion: number;
  /** The "expected" line of an error message. */
  readonly expected: string;
}

function parseFormatId(formatId: string): Format {
  const [, name = '', number] = formatId.split('/');
  return { name, formatVersion: Number(number?.slice(1)), expected: `a document with schema ${formatId}` };
}

function readToolVersion(document: unknown): string {
  const result = v.safeParse(v.object({ version: v.string() }), document);
  return result.success ? result.output.version.slice(0, 40) : 'unknown';
}

function describeMismatch(
  formatId: string,
  { name, formatVersion: supportedVersion, expected }: Format,
  version: string,
): { readonly message: string; readonly expected: string } {
  const [, document, foundVersion] = /^dedup-planner\/([\w-]+)\/v(\d{1,9})$/.exec(formatId) ?? [];
  if (document === undefined || foundVersion === undefined) {
    return { message: `unknown document schema "${formatId.slice(0, 60)}"`, expected };
  }
  if (document !== name) return { message: `has document type "${document}", not "${name}"`, expected };
  const [age, remedy] =
    Number(foundVersion) > supportedVersion ? ['newer', 'update dedup-planner'] : ['older', `regenerate the ${name}`];
  return {
    message: `the ${name} uses ${age === 'newer' ? 'a newer' : 'an older'} format (v${foundVersion}, written by version ${version}); this version reads v${supportedVersion}`,
    expected: `${expected}; ${remedy}`,
  };
}
