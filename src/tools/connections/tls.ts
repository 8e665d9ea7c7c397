import { readFileSync } from 'node:fs';
import { InputError } from '../../errors/input-error.ts';
import { decodeText } from '../../files/text.ts';
import { codeOf, StoreError } from './driver.ts';

/** The `sslmode` values of libpq, weakest first. MySQL's `ssl-mode` has the same five levels. */
const modes = ['disable', 'prefer', 'require', 'verify-ca', 'verify-full'] as const;
type TlsMode = (typeof modes)[number];

/** What a URL says about TLS. Plain data, so that it can be sent to a child process. */
export interface TlsSettings {
  readonly mode: TlsMode;
  readonly caFile?: string;
  readonly certificateFile?: string;
  readonly keyFile?: string;
  readonly passphrase?: string;
}

/** Drivers write the same option as `sslmode`, `ssl-mode`, `ssl_mode` and `sslMode`. */
const normalize = (word: string): string => word.toLowerCase().replaceAll(/[-_.\s]/g, '');

/** `on` enables TLS without choosing a level of verification. */
const modeValues: readonly (readonly [RegExp, TlsMode | 'on'])[] = [
  [/^(disabled?|false|0|no|off|none)$/, 'disable'],
  [/^(true|1|yes|on|enabled?|)$/, 'on'],
  [/^(allow|prefer|preferred)$/, 'prefer'],
  [/^(required?|noverify|skipverify|trust|acceptinvalidcerts)$/, 'require'],
  [/^verifyca$/, 'verify-ca'],
  [/^(verifyfull|verifyidentity|strict)$/, 'verify-full'],
];
const modeParameter = /^((use|require|enable)?(ssl|tls)(mode|enabled?|required)?|sslaccept|secure|encrypt)$/;
const verifyParameter =
  /^((ssl|tls)?(verify(identity|(server)?cert(ificate)?)|rejectunauthorized)|sslverify|sslcertreqs)$/;
const textParameters = [
  ['caFile', /^(ssl|tls)(rootcert|ca|cacerts?|cafile)$/],
  ['certificateFile', /^(ssl|tls)cert(file)?$/],
  ['keyFile', /^(ssl|tls)key(file)?$/],
  ['passphrase', /^(ssl|tls)password$/],
] as const;

const isTlsParameter = (name: string): boolean =>
  /ssl|tls/.test(name) || modeParameter.test(name) || verifyParameter.test(name);

/** Options that pg or mysql2 read from the URL themselves. Each requires TLS. */
const isDriverOption = (name: string, value: string): boolean =>
  (name === 'ssl' && (value.startsWith('{') || value === 'Amazon RDS')) ||
  (name === 'sslnegotiation' && value === 'direct') ||
  (name === 'channel_binding' && value === 'require');

/** Options of libpq that affect neither encryption nor verification. */
const isNeutralOption = (name: string): boolean => ['sslnegotiation', 'sslsni', 'sslcompression'].includes(name);

/** Removes the parameters that `parseTls` interprets, so that a driver cannot interpret them differently. */
export function removeTlsParameters(url: URL): URL {
  for (const [name, value] of new URLSearchParams(url.search)) {
    if (isTlsParameter(normalize(name)) && !isDriverOption(name, value)) url.searchParams.delete(name);
  }
  return url;
}

/**
 * Reads the TLS parameters of a URL and removes them from it. Returns undefined if the URL does not mention TLS.
 * @throws InputError for an unknown or contradictory TLS parameter, since ignoring one could mean a plaintext connection.
 */
export function parseTls(
  url: URL,
  { place, secureScheme = false }: { readonly place: string; readonly secureScheme?: boolean },
): TlsSettings | undefined {
  const reject = (message: string): never => {
    const expected = `sslmode=${modes.join('|')}, optionally with sslrootcert, sslcert and sslkey`;
    throw new InputError([{ place, message, expected }]);
  };
  const requested = new Set<TlsMode | 'on'>(secureScheme ? ['on'] : []);
  const texts: Partial<Record<(typeof textParameters)[number][0], string>> = {};
  let verify: boolean | undefined;
  for (const [written, value] of url.searchParams) {
    const name = normalize(written);
    const field = textParameters.find(([, pattern]) => pattern.test(name))?.[0];
    const readMode = (): TlsMode | 'on' =>
      modeValues.find(([pattern]) => pattern.test(normalize(value)))?.[1] ??
      reject(`unsupported value for the TLS parameter "${written}"`);
    if (isDriverOption(written, value)) requested.add('on');
    else if (field !== undefined) texts[field] = value;
    else if (modeParameter.test(name)) requested.add(readMode());
    else if (verifyParameter.test(name)) verify = readMode() !== 'disable' || verify === true;
    else if (isTlsParameter(name) && !isNeutralOption(name)) reject(`unsupported TLS parameter "${written}"`);
    else if (/[?;](use|require)?(ssl|tls)[\w-]*=/i.test(value)) reject('URL parameters must be separated by "&"');
  }
  removeTlsParameters(url);
  if (verify === true) requested.add('verify-full');
  if (requested.has('disable')) {
    return requested.size === 1 ? { mode: 'disable' } : reject('the URL both enables and disables TLS');
  }
  if (requested.size === 0 && verify === undefined && Object.keys(texts).length === 0) return undefined;
  if (requested.has('on')) requested.delete('prefer');
  const mode = modes.findLast((level) => requested.has(level)) ?? (verify === false ? 'require' : 'verify-full');
  // As in libpq: "system" names the default trust store, and a CA file makes "require" verify the chain.
  const { caFile, ...client } = texts;
  if (caFile === 'system') return { mode: 'verify-full', ...client };
  return { mode: mode === 'require' && caFile !== undefined ? 'verify-ca' : mode, ...texts };
}

/** The subset of the options of `tls.connect` that a URL can set. */
export interface TlsOptions {
  readonly rejectUnauthorized: boolean;
  readonly checkServerIdentity?: () => undefined;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly passphrase?: string;
}

/** Reads the certificate files. Returns undefined if TLS is off. */
export function loadTlsOptions(settings: TlsSettings | undefined): TlsOptions | undefined {
  if (settings === undefined || settings.mode === 'disable') return undefined;
  const { mode, caFile, certificateFile, keyFile, passphrase } = settings;
  return {
    rejectUnauthorized: mode === 'verify-ca' || mode === 'verify-full',
    ...(mode === 'verify-ca' && { checkServerIdentity: () => undefined }),
    ...(caFile !== undefined && { ca: readPem(caFile, 'CA certificate') }),
    ...(certificateFile !== undefined && { cert: readPem(certificateFile, 'client certificate') }),
    ...(keyFile !== undefined && { key: readPem(keyFile, 'client key') }),
    ...(passphrase !== undefined && { passphrase }),
  };
}

function readPem(path: string, role: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    // The value is not printed: it may be the key itself, pasted in place of a path.
    throw new StoreError('not-found', `cannot read the ${role} file (${codeOf(error)})`, 'Check its path in the URL.');
  }
}

/** Connects as the settings ask. Only `prefer` falls back to plaintext, and only if the server has no TLS. */
export async function negotiateTls<Connection>(
  settings: TlsSettings | undefined,
  connect: (tls: TlsOptions | undefined) => Promise<Connection>,
): Promise<Connection> {
  try {
    return await connect(loadTlsOptions(settings));
  } catch (error) {
    if (settings?.mode === 'prefer' && codeOf(error) === 'TLS_UNSUPPORTED') return connect(undefined);
    throw error;
  }
}
