import { InputError } from '../../errors/input-error.ts';
import { parseTls, type TlsSettings } from './tls.ts';

/** The engines that can be measured. */
export type StoreKind = 'pglite' | 'postgres' | 'mysql' | 'redis' | 'sqlite';

/** A parsed database address, such as the value of `--store`. */
export interface StoreAddress {
  readonly kind: StoreKind;
  /** The URL or file path to pass to the driver. It may contain credentials, and is never printed. */
  readonly url: string;
  /** The name to print. Of a URL, it has only the scheme, host, port and database. */
  readonly label: string;
  /** Passwords and tokens to redact from error messages, longest first. */
  readonly secrets: readonly string[];
  readonly tls?: TlsSettings;
}

const kindsByScheme: Readonly<Record<string, StoreKind>> = {
  'postgres:': 'postgres',
  'postgresql:': 'postgres',
  'mysql:': 'mysql',
  'mariadb:': 'mysql',
  'redis:': 'redis',
  'rediss:': 'redis',
  'valkey:': 'redis',
  'valkeys:': 'redis',
};

/**
 * The command-line arguments that take a database address, each with the engines that it accepts and the hint for its
 * error message. LOG is the positional argument of `observe`.
 */
const addressArguments = {
  '--store': {
    takes: ['pglite', 'postgres', 'mysql', 'redis', 'sqlite'],
    expected: 'pglite, postgres://user@host/database, mysql://user@host, redis://host or sqlite:FILE',
  },
  // The database of a drill. It must commit the effect and the dedup record in one transaction.
  '--database': {
    takes: ['pglite', 'postgres', 'mysql'],
    expected: 'pglite, postgres://user@host/database or mysql://user@host',
  },
  '--from': { takes: ['postgres', 'mysql'], expected: 'postgres://user@host/database or mysql://user@host/database' },
  LOG: { takes: ['postgres'], expected: 'postgres://user@host/database' },
} as const satisfies Record<string, { readonly takes: readonly StoreKind[]; readonly expected: string }>;

/**
 * Parses a database address.
 * @throws InputError for an unsupported scheme or an invalid URL. The message quotes only the scheme, because any other
 * part of the address may be a password.
 */
export function parseStore(
  text: string,
  env: Readonly<Record<string, string | undefined>> = {},
  place: keyof typeof addressArguments = '--store',
): StoreAddress {
  const { takes, expected }: { readonly takes: readonly StoreKind[]; readonly expected: string } =
    addressArguments[place];
  const createError = (message: string): InputError =>
    new InputError([{ place, message, expected: `${expected}; percent-encode special characters in the password` }]);
  if (text.toLowerCase() === 'pglite')
    return { kind: 'pglite', url: 'pglite', label: 'PGlite, in this process', secrets: [] };
  if (/^sqlite:/i.test(text) && takes.includes('sqlite')) {
    const file = text.slice('sqlite:'.length);
    if (file !== '') return { kind: 'sqlite', url: file, label: text, secrets: [] };
  }
  const scheme = /^[a-z][a-z0-9+.-]*:/i.exec(text)?.[0].toLowerCase() ?? '';
  const kind = kindsByScheme[scheme];
  if (kind === undefined || !takes.includes(kind)) {
    throw createError(scheme === '' ? 'the URL has no scheme' : `unsupported URL scheme "${scheme}"`);
  }
  let url: URL;
  try {
    url = new URL(text);
  } catch {
    throw createError(`invalid URL after "${scheme}"`);
  }
  // A fragment, or an @ after the host, means that an unescaped character in the password ended the host early. The
  // parsed host and port would then expose the start of the password, so the URL is rejected.
  if (url.hash !== '' || /@/.test(url.pathname + url.search)) {
    throw createError(`invalid URL after "${scheme}"`);
  }
  const path = url.pathname === '/' ? '' : url.pathname;
  if (/[&;][\w-]+=/.test(path)) throw createError('URL parameters must start with "?"');
  const secrets = listSecrets(url, env);
  const secureScheme = scheme === 'rediss:' || scheme === 'valkeys:';
  const tls = kind === 'postgres' ? parsePostgresTls(url, env, place) : parseTls(url, { place, secureScheme });
  return {
    kind,
    url: kind === 'mysql' ? `mysql:${text.slice(scheme.length)}` : text.replace(/^valkey/i, 'redis'),
    label: `${scheme}//${url.host}${path}`,
    secrets,
    ...(tls !== undefined && { tls }),
  };
}

/** As in libpq, the PGSSL variables supply what the URL leaves out. */
function parsePostgresTls(
  url: URL,
  env: Readonly<Record<string, string | undefined>>,
  place: string,
): TlsSettings | undefined {
  const inUrl = parseTls(new URL(url), { place }) !== undefined;
  if (!inUrl && !env['PGSSLMODE']) return undefined;
  const defaults = ['sslrootcert', 'sslcert', 'sslkey', ...(inUrl ? [] : ['sslmode'])].flatMap(
    (name): [string, string][] => {
      const value = env[`PG${name.toUpperCase()}`];
      return value ? [[name, value]] : [];
    },
  );
  const merged = new URL(url);
  merged.search = new URLSearchParams([...defaults, ...url.searchParams]).toString();
  return parseTls(merged, { place: inUrl ? place : 'PGSSLMODE' });
}

function listSecrets(url: URL, env: Readonly<Record<string, string | undefined>>): readonly string[] {
  const inQuery = [...url.searchParams].flatMap(([name, value]) =>
    /pass|secret|token|key/i.test(name) ? [value] : [],
  );
  // The PostgreSQL driver takes a password from the environment when the address has none.
  const found = [url.password, ...inQuery, env['PGPASSWORD'] ?? ''].flatMap((text) => [
    text,
    tryDecode(text),
    encodeURIComponent(tryDecode(text)),
  ]);
  return [...new Set(found)].filter((text) => text !== '').toSorted((a, b) => b.length - a.length);
}

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Shorter secrets are not redacted, because that would also mask parts of ordinary words. */
const SHORTEST_SECRET = 4;

/** Masks the credentials in a driver's error message, and joins its lines. */
export function redact(text: string, { secrets }: Pick<StoreAddress, 'secrets'>): string {
  let redacted = text.replaceAll(/:\/\/[^/\s@]*@/g, '://***@').replaceAll(/\s+/g, ' ');
  for (const secret of secrets) {
    if (secret.length >= SHORTEST_SECRET) redacted = redacted.replaceAll(secret, '***');
  }
  return redacted;
}
