import { printSignificant } from '../../units/index.ts';
import type { Io } from '../io.ts';

/** No progress is shown for work that finishes within this many milliseconds. */
const initialDelayMilliseconds = 500;
/** The minimum time between two redraws, in milliseconds. */
const redrawMilliseconds = 100;

/** A counter such as "12 of 500 profiles" on standard error. Prints nothing unless standard error is a terminal. */
export class Progress {
  readonly #io: Io;
  readonly #total: number;
  readonly #noun: string;
  readonly #startTime = performance.now();
  #lastDrawTime = 0;

  constructor(total: number, io: Io, noun = 'profiles') {
    this.#total = total;
    this.#noun = noun;
    this.#io = io;
  }

  /** Reports the number of completed items. Redraws are throttled, so frequent calls are cheap. */
  at(done: number): void {
    if (!this.#io.stderr.isTTY) return;
    const now = performance.now();
    if (now - this.#startTime < initialDelayMilliseconds || now - this.#lastDrawTime < redrawMilliseconds) return;
    this.#lastDrawTime = now;
    this.#io.stderr.write(
      `\r\u001B[K${done.toLocaleString('en')} of ${this.#total.toLocaleString('en')} ${this.#noun}`,
    );
  }

  /** Erases the progress line, if it was drawn. */
  end(): void {
    if (this.#lastDrawTime > 0) this.#io.stderr.write('\r\u001B[K');
  }
}

/** A status line on standard error that names the current step. Prints nothing unless standard error is a terminal. */
export class StatusLine {
  readonly #io: Io;
  #text = '';

  constructor(io: Io) {
    this.#io = io;
  }

  /** Replaces the text of the status line. */
  show(text: string): void {
    this.#text = text;
    if (this.#io.stderr.isTTY) this.#io.stderr.write(`\r\u001B[K${text}`);
  }

  /** Clears the status line, calls `write` to print other output, and redraws the status line below that output. */
  printAbove(write: () => void): void {
    if (this.#io.stderr.isTTY) this.#io.stderr.write('\r\u001B[K');
    write();
    if (this.#text !== '') this.show(this.#text);
  }
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Time for cleanup after a signal. A server that has stopped responding must not keep the process alive. */
const cleanupMilliseconds = 10_000;

/**
 * Returns an AbortSignal that fires on SIGINT, SIGTERM or SIGHUP, so that the command can clean up. A second signal, or
 * a cleanup that takes too long, prints the given message and exits. `release` removes the signal handlers.
 */
export function createCancelSignal(
  io: Io,
  forcedExitMessage = 'Stopped before cleanup finished. Run dedup-planner measure --clean with the same --store.\n',
): { readonly signal: AbortSignal; readonly release: () => void } {
  const controller = new AbortController();
  let deadline: NodeJS.Timeout | undefined;
  const exit = (): void => {
    io.stderr.write(forcedExitMessage);
    process.exit(130);
  };
  const cancel = (): void => {
    if (controller.signal.aborted) exit();
    deadline = setTimeout(exit, cleanupMilliseconds);
    controller.abort();
  };
  for (const signal of signals) process.on(signal, cancel);
  return {
    signal: controller.signal,
    release: () => {
      clearTimeout(deadline);
      for (const signal of signals) process.off(signal, cancel);
    },
  };
}

/** The width of the progress bar, in characters. */
const barWidth = 24;

/** A progress bar with the item count, rate and remaining time. Prints nothing unless standard error is a terminal. */
export class ProgressBar {
  readonly #io: Io;
  readonly #noun: string;
  readonly #startTime = performance.now();
  #lastDrawTime = 0;

  constructor(io: Io, noun: string) {
    this.#io = io;
    this.#noun = noun;
  }

  /** Reports the completed fraction (0 to 1) and, if known, the total number of items. Redraws are throttled. */
  at(fraction: number, total: number | undefined): void {
    if (!this.#io.stderr.isTTY || fraction <= 0) return;
    const now = performance.now();
    if (now - this.#startTime < initialDelayMilliseconds || now - this.#lastDrawTime < redrawMilliseconds) return;
    this.#lastDrawTime = now;
    const seconds = (now - this.#startTime) / 1000;
    const formatCount = (value: number): string => Number(value.toPrecision(3)).toLocaleString('en');
    const done = total === undefined ? 0 : fraction * total;
    const rate =
      total === undefined ? '' : ` ${formatCount(done)} ${this.#noun}, ${formatCount(done / seconds)} a second,`;
    const remainingTime = printSignificant(Math.ceil((seconds * (1 - fraction)) / fraction), 's', 2);
    this.#io.stderr.write(`\r\u001B[K${renderBar(fraction)}${rate} ${remainingTime} left`);
  }

  /** Erases the progress line, if it was drawn. */
  end(): void {
    if (this.#lastDrawTime > 0) this.#io.stderr.write('\r\u001B[K');
  }
}

function renderBar(fraction: number): string {
  const filledWidth = Math.max(0, Math.min(barWidth, Math.round(fraction * barWidth)));
  return `${'█'.repeat(filledWidth)}${'░'.repeat(barWidth - filledWidth)} ${Math.floor(100 * Math.min(fraction, 1))}%`;
}
