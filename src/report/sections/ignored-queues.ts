import { sanitizeLine } from '../../errors/input-error.ts';
import type { IgnoredQueue } from '../../model/inputs.ts';

const mostNamed = 5;

export const nameQueue = ({ kind, name, file, line }: IgnoredQueue): string =>
  sanitizeLine(`${kind}${name === undefined ? '' : ` ${name}`} (${file}:${line})`);

/**
 * Says which queues in the settings files were ignored, in one sentence, or in none if there are no such queues. Queues
 * beyond `mostNamed` are only counted here, but the JSON output lists them all.
 */
export function describeIgnoredQueues(queues: readonly IgnoredQueue[] = []): readonly string[] {
  if (queues.length === 0) return [];
  const names = queues.slice(0, mostNamed).map(nameQueue).join(', ');
  const more = queues.length > mostNamed ? ` and ${(queues.length - mostNamed).toLocaleString('en')} more` : '';
  return [`${names}${more}, because the source uses another broker.`];
}
