import type { ObserveDocument } from './document.ts';
import type { WrittenValue } from '../../profile/written-value.ts';
import { printSignificant, type Unit } from '../../units/index.ts';
import { hasRepeatedLines } from './repeated-lines.ts';
import { findResendDelay } from './resend-delay.ts';
import { observeCommentPrefix } from '../../profile/tree.ts';

const hoursPerDay = 24;

/**
 * The profile inputs that `observe --write` saves, each with a comment that says which events it was counted from.
 * Inputs that an event log cannot show, such as the maximum replay delay, are not set.
 * @param coveredDelay the latest resend that the profile already allows for, in seconds
 */
export function profileValues(document: ObserveDocument, coveredDelay: number): readonly WrittenValue[] {
  const { events, from, to, duplicates, throughput, key } = document;
  const comment = `${observeCommentPrefix}${events.toLocaleString('en')} events, ${from.slice(0, 10)} to ${to.slice(0, 10)}`;
  const printRange = (values: readonly number[], unit: Unit): string => {
    const texts = values.map((value) => printSignificant(value, unit, 3));
    // `low..likely..high` keeps all three numbers even if two are equal, because `low..high` would imply a likely value
    // between them.
    return new Set(texts).size === 1 ? (texts[0] ?? '') : texts.join('..');
  };
  const { share, publishedAgain } = duplicates;
  // If offsets are known, only duplicates at a new offset are producer retries. The others are redeliveries.
  const resendFraction = publishedAgain === null || share.likely === 0 ? 1 : publishedAgain / share.likely;
  // The log can have more than one duplicate per message, but a retry rate cannot exceed 100%.
  const retries = [share.low, share.likely, share.high].map((value) => Math.min(value * resendFraction, 1));
  const showsRetries = !hasRepeatedLines(document);
  const delay = findResendDelay(document) ?? 0;
  const order = key.order === 'interleaved' ? 'ascending' : key.order;
  const values: Readonly<Record<string, string | undefined>> = {
    'workload.throughput': printRange(estimateThroughputRange(document), 'msg/s'),
    'workload.peakFactor': printSignificant(throughput.peakFactor, '1', 3),
    'producer.retryRate': showsRetries ? printRange(retries, 'share') : undefined,
    // A log cannot tell a client's retry from a resend, which no idempotent producer removes. It also gives only a lower
    // bound, so it can lengthen the protection but never shorten it.
    'producer.upstreamHorizon': delay > coveredDelay ? printSignificant(delay, 's', 3) : undefined,
    'inbox.key.type': key.type,
    'inbox.key.length': key.type === 'text' ? String(Math.round(key.bytes)) : undefined,
    'inbox.key.order': order ?? undefined,
    'inbox.key.streams': key.order === 'interleaved' ? String(key.streams) : undefined,
    'inbox.key.jitter': key.order === 'time-ordered' ? String(key.jitter) : undefined,
  };
  return Object.entries(values).flatMap(([path, value]) =>
    value === undefined ? [] : [{ path, value, comment, commentPrefix: observeCommentPrefix }],
  );
}

/**
 * Messages per second as [quietest day, mean, busiest day], or only the mean without two whole days of hourly counts.
 */
function estimateThroughputRange({ hours, throughput }: ObserveDocument): readonly number[] {
  const starts = hours.map((hour) => Date.parse(hour.from));
  const isHourly = starts.every((start, index) => index === 0 || start - (starts[index - 1] ?? 0) === 3_600_000);
  const days = Math.floor((hours.length - 1) / hoursPerDay);
  if (!isHourly || days < 2) return [throughput.mean];
  // The first hour is skipped, because the log may cover only part of it.
  const rates = Array.from({ length: days }, (_, index) => {
    const dayHours = hours.slice(1 + index * hoursPerDay, 1 + (index + 1) * hoursPerDay);
    return dayHours.reduce((sum, { messages }) => sum + messages, 0) / (hoursPerDay * 3600);
  });
  return [Math.min(throughput.mean, ...rates), throughput.mean, Math.max(throughput.mean, ...rates)];
}
