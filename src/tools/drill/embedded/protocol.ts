// Requests from a consumer process to the broker and database that run inside the drill's process.
import type { QueryResult } from '../../connections/sql-connection.ts';
import type { Delivery, LogPosition } from '../brokers/message.ts';

export type QueueRequest = { readonly queue: string } & (
  | { readonly method: 'receive'; readonly limit: number }
  | { readonly method: 'acknowledge' | 'reject'; readonly tags: readonly number[] }
);

export type LogRequest = { readonly queue: string; readonly group: string; readonly member: string } & (
  | { readonly method: 'join' | 'heartbeat' }
  /** Without an offset, it fetches from the committed one. */
  | { readonly method: 'fetch'; readonly partition: number; readonly offset: number | undefined }
  | { readonly method: 'commit'; readonly offsets: readonly LogPosition[] }
);

interface QueryRequest {
  readonly method: 'query';
  readonly session: number;
  readonly sql: string;
  readonly values: readonly unknown[] | undefined;
}

export type EmbeddedRequest = QueueRequest | LogRequest | QueryRequest;

export interface EmbeddedResponse {
  readonly deliveries?: readonly Delivery[];
  /** The delivery tags of a queue, in the same order. */
  readonly tags?: readonly number[];
  /** Absent if the member's session has expired. */
  readonly partitions?: readonly number[] | undefined;
  readonly result?: QueryResult;
  readonly error?: { readonly message: string; readonly code: string };
}

/** The embedded broker's side of one consumer connection. */
export interface BrokerConnection {
  readonly handle: (request: QueueRequest | LogRequest) => Promise<EmbeddedResponse>;
  /** Requeues the connection's unacknowledged messages. */
  readonly close: () => void;
}
