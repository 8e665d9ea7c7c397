import { codeOf, messageOf, StoreError, type StoreErrorKind } from './driver.ts';
import { redact, type StoreAddress } from './store-url.ts';

/** The problem continues a sentence that starts with the server's address. */
export type Diagnosis = readonly [kind: StoreErrorKind, problem: string, advice?: string];

type Server = Pick<StoreAddress, 'label' | 'secrets'>;

/** A driver error without credentials. It keeps the driver's codes, so that callers can handle specific errors. */
export class ServerError extends StoreError {
  /** The SQLSTATE, or a name such as `ER_DUP_ENTRY`. */
  readonly code: string;
  /** The MySQL error number. */
  readonly errno: number;

  constructor(error: unknown, server: Server, diagnosis?: Diagnosis, code = codeOf(error)) {
    const [kind, problem, advice] = diagnosis ?? ['failed', 'returned an error'];
    super(kind, `${server.label} ${problem}: ${redact(messageOf(error), server)}`, advice);
    this.code = code;
    this.errno = readErrno(error);
  }
}

export const readErrno = (error: unknown): number =>
  error instanceof Error && 'errno' in error ? Number(error.errno) : Number.NaN;

export const loginRejected: Diagnosis = [
  'authentication',
  'rejected the login',
  'Check the user name and password in the URL.',
];

export const tlsRequired: Diagnosis = [
  'refused',
  'rejected an unencrypted connection',
  'Add ?sslmode=verify-full&sslrootcert=FILE to the URL, or ?sslmode=require to encrypt without verification.',
];

const tlsUnsupported: Diagnosis = [
  'refused',
  'does not support TLS',
  'Enable TLS on the server, or remove the TLS parameters from the URL.',
];

/** Matched against the error code followed by the message, because some drivers set no code. */
const networkErrors: readonly (readonly [RegExp, ...Diagnosis])[] = [
  [/^(ECONNREFUSED|ENOENT)/, 'refused', 'refused the connection', 'Check the address and that the server is running.'],
  [/^(ENOTFOUND|EAI_AGAIN)/, 'refused', 'could not be resolved', 'Check the host name.'],
  [/^(EHOSTUNREACH|ENETUNREACH)/, 'refused', 'is unreachable'],
  [
    /CERT_|self.signed|unable to (verify|get).*certificate|certificate has expired|certificate's altnames/,
    'refused',
    'failed TLS certificate verification',
    'Add sslrootcert=FILE to the URL and use the host name in the certificate.',
  ],
  [/^(ERR_O?SSL|HANDSHAKE_SSL|EPROTO)|before secure TLS/, 'refused', 'failed the TLS handshake'],
  [/timeout|timed ?out/i, 'timeout', 'did not respond in time'],
  [/^(ECONNRESET|EPIPE)|connection.lost|terminat|clos|not queryable|socket|ended/i, 'lost', 'closed the connection'],
  [/password must be a|SASL|no password/i, 'authentication', 'requires a password'],
];

/** Translates the network and TLS errors that all drivers share. Returns undefined for other errors. */
export function connectionProblem(error: unknown, server: Server): StoreError | undefined {
  const code = error instanceof AggregateError ? codeOf(error.errors[0]) || codeOf(error) : codeOf(error);
  const text = `${code} ${messageOf(error)}`;
  if (/HANDSHAKE_NO_SSL_SUPPORT|does not support SSL/.test(text)) {
    return new ServerError(error, server, tlsUnsupported, 'TLS_UNSUPPORTED');
  }
  const found = networkErrors.find(([pattern]) => pattern.test(text));
  if (found === undefined) return undefined;
  const [, ...diagnosis] = found;
  return new ServerError(error, server, diagnosis);
}
