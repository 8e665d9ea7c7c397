/** The content of a drill's message. */
export interface Payload {
  /** The business key, which is also the id of the account that the message credits. */
  readonly message: number;
  /** An upstream resend has the same business key, but is a new message to the broker. */
  readonly isResend: boolean;
}

export const encodePayload = ({ message, isResend }: Payload): string => `${message}${isResend ? '-resend' : ''}`;

export const decodePayload = (body: string): Payload => ({
  message: Number.parseInt(body, 10),
  isResend: body.endsWith('-resend'),
});

export interface OutgoingMessage extends Payload {
  readonly partition: number;
}

export interface LogPosition {
  readonly partition: number;
  readonly offset: number;
}

export interface Delivery extends Payload {
  /** The broker's redelivery flag. Logs have none. */
  readonly redelivered: boolean;
  readonly position?: LogPosition;
}

/** The offsets to commit after these deliveries. */
export function findNextOffsets(deliveries: readonly Delivery[]): readonly LogPosition[] {
  const next = new Map<number, number>();
  for (const { partition, offset } of deliveries.flatMap(({ position }) => position ?? [])) {
    next.set(partition, Math.max(next.get(partition) ?? 0, offset + 1));
  }
  return [...next].map(([partition, offset]) => ({ partition, offset }));
}
