// Compares the names of queues, parts of which may be known only at deployment.
import type { QueueName } from '../model/inputs.ts';

export const isSameName = (one: QueueName, other: QueueName): boolean => JSON.stringify(one) === JSON.stringify(other);

const listUnknown = (name: QueueName): string =>
  JSON.stringify(name.flatMap((part) => (typeof part === 'string' ? [] : [part.expression, part.constants.length])));

/** Whether the two can start with the same text, or end with it. */
function canAgree(one: QueueName, other: QueueName, index: 0 | -1, method: 'startsWith' | 'endsWith'): boolean {
  const contains = (outer: QueueName, inner: QueueName): boolean => {
    const [text = '', part = ''] = [outer, inner].map((name) => name.at(index));
    if (typeof text !== 'string' || typeof part !== 'string') return true;
    return inner.length > 1 && text[method](part);
  };
  return contains(one, other) || contains(other, one);
}

/** Whether two names differ for any values of their unknown parts, given that a deployment keeps those values. */
export const isOtherName = (one: QueueName, other: QueueName): boolean =>
  listUnknown(one) === listUnknown(other)
    ? !isSameName(one, other)
    : !canAgree(one, other, 0, 'startsWith') || !canAgree(one, other, -1, 'endsWith');
