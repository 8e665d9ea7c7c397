import { parseTls, type TlsSettings } from '../../connections/tls.ts';
import { InputError } from '../../../errors/input-error.ts';

export type ServerKind = 'rabbitmq' | 'jetstream' | 'redis-streams' | 'kafka';
export type BrokerKind = 'embedded' | ServerKind;

const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

interface KafkaParameters {
  readonly mechanism?: (typeof mechanisms)[number];
  readonly sessionMilliseconds?: number;
}

interface Server {
  readonly host: string;
  readonly port: number;
}

/** The value of `--broker`. */
export interface BrokerAddress extends KafkaParameters, Server {
  readonly kind: BrokerKind;
  /** Without TLS parameters. It may contain credentials and is never printed. */
  readonly url: string;
  /** Scheme, host and port. */
  readonly label: string;
  /** Texts to remove from messages, longest first. */
  readonly secrets: readonly string[];
  /** Every server of a Kafka bootstrap list, starting with `host` and `port`. */
  readonly servers: readonly Server[];
  readonly username: string;
  readonly password: string;
  /** Present if the connection must be encrypted. */
  readonly tls?: TlsSettings;
}

const schemes: Readonly<Record<string, { readonly kind: ServerKind; readonly port: number; readonly secure?: true }>> =
  {
    'amqp:': { kind: 'rabbitmq', port: 5672 },
    'amqps:': { kind: 'rabbitmq', port: 5671, secure: true },
    'nats:': { kind: 'jetstream', port: 4222 },
    'tls:': { kind: 'jetstream', port: 4222, secure: true },
    'redis:': { kind: 'redis-streams', port: 6379 },
    'rediss:': { kind: 'redis-streams', port: 6379, secure: true },
    'valkey:': { kind: 'redis-streams', port: 6379 },
    'valkeys:': { kind: 'redis-streams', port: 6379, secure: true },
    'kafka:': { kind: 'kafka', port: 9092 },
    'kafkas:': { kind: 'kafka', port: 9093, secure: true },
    'kafka+ssl:': { kind: 'kafka', port: 9093, secure: true },
  };

/** The names that RabbitMQ and librdkafka give to certificate files. */
const fileParameters = [
  ['sslrootcert', /^(ca|cafile|cacertfile|sslcalocation)$/],
  ['sslcert', /^(certfile|sslcertificatelocation)$/],
  ['sslkey', /^(keyfile|sslkeylocation)$/],
] as const;

const place = '--broker';
const embedded: BrokerAddress = {
  kind: 'embedded',
  url: 'embedded',
  label: 'a simulated broker in this process',
  secrets: [],
  servers: [],
  host: '',
  port: 0,
  username: '',
  password: '',
};

function reject(message: string, expected?: string): never {
  const usage = {
    expected:
      'embedded, amqp://user@host, nats://host, redis://host or kafka://host:9092; for TLS, amqps://, tls://, rediss:// or kafkas://',
    example: '--broker nats://127.0.0.1:4222',
  };
  throw new InputError([{ place, message, ...(expected === undefined ? usage : { expected }) }]);
}

/** Separates the further hosts of a Kafka bootstrap list, which `URL` cannot parse. They may repeat the scheme. */
export function splitBootstrapList(text: string): { readonly first: string; readonly others: readonly string[] } {
  const scheme = /^kafka[a-z+]*:\/\//i.exec(text)?.[0];
  if (scheme === undefined) return { first: text, others: [] };
  const address = text.slice(scheme.length).replaceAll(`,${scheme}`, ',');
  const [, credentials = '', hosts = '', rest = ''] = /^([^/?#]*@)?([^/?#]*)(.*)$/s.exec(address) ?? [];
  const [host = '', ...others] = hosts.split(',').map((entry) => entry.trim());
  // With credentials on several hosts, the earlier hosts would pass for a part of the password.
  if (/@.*,/.test(credentials) || /^[^?]*,\s*[\w+]+:\/\//.test(address)) {
    reject('invalid bootstrap list', 'one scheme and one login, as in kafkas://USER:PASSWORD@a:9093,b:9093');
  }
  return { first: scheme + credentials + host + rest, others };
}

/** @throws InputError, which quotes only the scheme and parameter names, because the rest may be a password. */
export function parseBroker(text: string): BrokerAddress {
  if (text.toLowerCase() === 'embedded') return embedded;
  const scheme = /^[a-z][a-z0-9+.-]*:/i.exec(text)?.[0].toLowerCase() ?? reject('the broker has no scheme');
  const { kind, port, secure = false } = schemes[scheme] ?? reject(`unsupported URL scheme "${scheme}"`);
  const { first, others } = splitBootstrapList(text);
  const url = parseUrl(first, scheme);
  const urls = [url, ...others.map((host) => parseUrl(`${scheme}//${host}`, scheme))];
  const toServer = (each: URL): Server => ({
    host: each.hostname.replaceAll(/^\[|\]$/g, ''),
    port: each.port === '' ? port : Number(each.port),
  });
  if (/[&;][\w.-]+=/.test(url.pathname)) reject('URL parameters must start with "?"');
  const [username, password] = [decode(url.username), decode(url.password)];
  for (const [name, pattern] of fileParameters) {
    const file = takeParameter(url, pattern);
    if (file !== undefined) url.searchParams.append(name, file);
  }
  const kafkaParameters = kind === 'kafka' ? takeKafkaParameters(url) : {};
  const tls = parseTls(url, { place, secureScheme: secure });
  // Clients ignore parameters that they do not know, which must not happen to a security setting.
  const unknown = [...url.searchParams].find((pair) => /secur|sasl|ssl|tls|cert|verify|crypt/i.test(pair.join()));
  if (unknown !== undefined) {
    reject(
      `unsupported parameter "${unknown[0]}"`,
      'sslmode, sslrootcert, sslcert or sslkey; for Kafka also security.protocol and sasl.mechanism',
    );
  }
  // A NATS token is written in place of the user name.
  const credential = password === '' && kind === 'jetstream' ? [url.username, username] : [url.password, password];
  return {
    kind,
    url: url.href.replace(/^valkey/, 'redis'),
    label: `${scheme}//${urls.map(({ host }) => host).join()}`,
    secrets: [...new Set([...credential, tls?.passphrase ?? ''])].filter((secret) => secret !== ''),
    ...toServer(url),
    servers: urls.map(toServer),
    username,
    password,
    ...kafkaParameters,
    ...(tls !== undefined && tls.mode !== 'disable' && { tls }),
  };
}

function parseUrl(text: string, scheme: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  // An @ after the host, or a fragment, means that the parsed host is the start of an unescaped password.
  if (url === undefined || !/^[^,&;]+$/.test(url.host) || url.hash !== '' || /@/.test(url.pathname + url.search)) {
    reject(
      `invalid URL after "${scheme}"`,
      'one host (for Kafka, several with commas), and credentials with special characters percent-encoded',
    );
  }
  return url;
}

function decode(credential: string): string {
  try {
    return decodeURIComponent(credential);
  } catch {
    return reject('invalid percent-encoding in the credentials', '%25 for a percent sign');
  }
}

/** Removes a parameter and returns its value. The pattern sees names in lower case, without punctuation. */
function takeParameter(url: URL, pattern: RegExp): string | undefined {
  const [match, repeated] = [...url.searchParams].filter(([name]) =>
    pattern.test(name.toLowerCase().replaceAll(/[-_.]/g, '')),
  );
  if (repeated !== undefined) reject(`the parameter "${repeated[0]}" is set twice`, 'one value');
  if (match !== undefined) url.searchParams.delete(match[0]);
  return match?.[1];
}

function takeKafkaParameters(url: URL): KafkaParameters {
  const protocol = takeParameter(url, /^securityprotocol$/)?.toUpperCase();
  if (protocol !== undefined) {
    if (!/^(SASL_)?(SSL|PLAINTEXT)$/.test(protocol))
      reject('unsupported security.protocol', 'PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL');
    url.searchParams.append('tls', String(protocol.endsWith('SSL')));
  }
  const written = takeParameter(url, /^(sasl|(sasl)?mechanisms?)$/)?.toUpperCase();
  const mechanism = mechanisms.find((name) => name === written);
  if (written !== mechanism) reject('unsupported sasl.mechanism', mechanisms.join(', '));
  if ((mechanism !== undefined || protocol?.startsWith('SASL') === true) && url.username === '') {
    reject('SASL requires a user name and password', 'kafkas://USER:PASSWORD@host:9093');
  }
  const session = takeParameter(url, /^sessiontimeoutms$/);
  if (session !== undefined && !(/^\d+$/.test(session) && Number(session) >= 1000 && Number(session) <= 60_000)) {
    reject('invalid session.timeout.ms', 'an integer from 1000 to 60000');
  }
  return {
    ...(mechanism !== undefined && { mechanism }),
    ...(session !== undefined && { sessionMilliseconds: Number(session) }),
  };
}
