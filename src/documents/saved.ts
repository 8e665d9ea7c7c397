import * as v from 'valibot';

/** A saved document, or why it cannot be read. */
export type SavedReading<Document> =
  | { readonly ok: true; readonly document: Document }
  | { readonly ok: false; readonly message: string; readonly expected: string };

/** The schema of a JSON output format, whose `schema` field has a fixed value such as `dedup-planner/plan/v1`. */
export type SavedSchema<Document> = v.GenericSchema<unknown, Document> & {
  readonly entries: { readonly schema: { readonly literal: string } };
};

/**
 * Parses and validates a JSON document that this tool has saved.
 * @returns undefined if the text is not such a document, so that the caller can try to read it as a profile
 */
export function readSaved<Document>(text: string, schema: SavedSchema<Document>): SavedReading<Document> | undefined {
  // trimStart also removes a byte order mark, which JSON.parse would reject.
  const written = text.trimStart();
  if (!written.startsWith('{')) return undefined;
  const wanted = partsOf(schema.entries.schema.literal);
  let document: unknown;
  try {
    document = JSON.parse(written);
  } catch {
    // A profile in YAML flow style also starts with `{`, so report an error only if the text starts like a saved
    // document.
    if (!ourBeginning.test(written)) return undefined;
    return { ok: false, message: 'invalid JSON; the file may be truncated', expected: wanted.expected };
  }
  const heading = v.safeParse(v.object({ schema: v.pipe(v.string(), v.startsWith('dedup-planner/')) }), document);
  if (!heading.success) return undefined;
  const refused = refusedForm(heading.output.schema, wanted, versionIn(document));
  if (refused !== undefined) return { ok: false, ...refused };
  const reading = v.safeParse(schema, document);
  if (reading.success) return { ok: true, document: reading.output };
  const [issue] = reading.issues;
  const place = v.getDotPath(issue) ?? 'top level';
  return { ok: false, message: `invalid saved ${wanted.name}: ${place}: ${issue.message}`, expected: wanted.expected };
}

/** How every document of this tool begins. */
const ourBeginning = /^\{\s*"schema":\s*"dedup-planner\//;

/** A format id split into its parts: `dedup-planner/plan/v1` has the name `plan` and the version 1. */
interface Form {
  readonly name: string;
  readonly number: number;
  /** The "expected" line of an error message. */
  readonly expected: string;
}

function partsOf(form: string): Form {
  const [, name = '', number] = form.split('/');
  return { name, number: Number(number?.slice(1)), expected: `a document with schema ${form}` };
}

function versionIn(document: unknown): string {
  const reading = v.safeParse(v.object({ version: v.string() }), document);
  return reading.success ? reading.output.version.slice(0, 40) : 'unknown';
}

function refusedForm(
  form: string,
  { name, number, expected }: Form,
  version: string,
): { readonly message: string; readonly expected: string } | undefined {
  const [, document, given] = /^dedup-planner\/([\w-]+)\/v(\d{1,9})$/.exec(form) ?? [];
  if (document === undefined || given === undefined) {
    return { message: `unknown document schema "${form.slice(0, 60)}"`, expected };
  }
  if (document !== name) return { message: `has document type "${document}", not "${name}"`, expected };
  if (Number(given) === number) return undefined;
  const [age, remedy] =
    Number(given) > number ? ['newer', 'update dedup-planner'] : ['older', `regenerate the ${name}`];
  return {
    message: `the ${name} uses ${age === 'newer' ? 'a newer' : 'an older'} format (v${given}, written by version ${version}); this version reads v${number}`,
    expected: `${expected}; ${remedy}`,
  };
}
