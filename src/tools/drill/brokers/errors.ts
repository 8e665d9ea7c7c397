import { codeOf, messageOf, StoreError } from '../../connections/driver.ts';
import { connectionProblem, type Diagnosis, loginRejected, ServerError } from '../../connections/server-error.ts';
import type { BrokerAddress, BrokerKind } from './address.ts';

export const natsPermissions = {
  publish: ['dedup_planner.>', '$JS.API.>', '$JS.ACK.>', '_INBOX.>'],
  subscribe: ['dedup_planner.>', '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>', '_INBOX.>'],
} as const;

const grants: Readonly<Partial<Record<BrokerKind, string>>> = {
  rabbitmq: 'rabbitmqctl set_permissions USER "^dedup_planner_" ".*" "^dedup_planner_"',
  jetstream: `Allow publish on ${natsPermissions.publish.join(' ')} and subscribe on ${natsPermissions.subscribe.join(' ')}`,
  'redis-streams': 'ACL SETUSER USER ~dedup_planner_* +@stream +@connection +info +scan +del +client',
  kafka:
    'Allow Create, Delete, Read and Write on topics, and Read and Delete on groups, with the prefix dedup_planner_.',
};

const diagnoses: readonly (readonly [RegExp, Diagnosis])[] = [
  [
    /session timeout is not within/i,
    [
      'refused',
      'rejected the session timeout',
      "Add session.timeout.ms=N to the URL, with at least the broker's group.min.session.timeout.ms.",
    ],
  ],
  [/SASL/i, ['authentication', 'rejected the login', 'Check the user name, password and sasl.mechanism in the URL.']],
  [/Handshake terminated by server: 403|authorization.violation/i, loginRejected],
  [/ACCESS.REFUSED|permissions.violation|authorization failed|not authorized/i, ['privilege', 'denied permission']],
  [/does not support 'tls'/, ['refused', 'does not support TLS', 'Enable TLS on the server, or use nats://.']],
  [
    /jetstream (is )?not enabled|^503 |no responders/i,
    ['refused', 'has no JetStream for this account', 'Enable JetStream.'],
  ],
  [/connection.refused/i, ['refused', 'refused the connection', 'Check the address and that the server is running.']],
];

/** An error and the errors that it wraps, outermost first. */
export function listCauses(error: unknown): readonly Error[] {
  if (!(error instanceof Error)) return [];
  const nested: readonly unknown[] = 'errors' in error && Array.isArray(error.errors) ? error.errors : [];
  return [error, ...[error.cause, ...nested].flatMap(listCauses)];
}

function diagnose(error: unknown, address: BrokerAddress): StoreError {
  const causes = listCauses(error).toReversed();
  for (const cause of causes) {
    const diagnosis = diagnoses.find(([pattern]) => pattern.test(`${codeOf(cause)} ${messageOf(cause)}`))?.[1];
    if (diagnosis !== undefined) return new ServerError(cause, address, diagnosis);
  }
  const [known] = causes.flatMap((cause) => connectionProblem(cause, address) ?? []);
  // Some clients reject without an error when the server closes the connection during the handshake.
  return known ?? new ServerError(causes[0] ?? error ?? 'the connection was closed', address);
}

function advise({ kind }: StoreError, address: BrokerAddress): string | undefined {
  if (kind === 'privilege') return grants[address.kind];
  // A NATS request that is not permitted, and a Kafka request in the wrong security protocol, get no error response.
  if (kind === 'timeout' && address.kind === 'jetstream')
    return `Check the server and the permissions. ${grants.jetstream}`;
  if (address.kind !== 'kafka' || (kind !== 'lost' && kind !== 'timeout')) return undefined;
  return 'If the listener requires TLS or SASL, use kafkas://USER:PASSWORD@host?sasl.mechanism=MECHANISM.';
}

/** Converts an error of a client library to one with advice and without credentials. */
export function translateBrokerError(error: unknown, address: BrokerAddress): StoreError {
  const problem = error instanceof StoreError ? error : diagnose(error, address);
  return new StoreError(problem.kind, problem.message, problem.advice ?? advise(problem, address));
}
