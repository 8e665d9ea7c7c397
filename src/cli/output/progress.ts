import { printSignificant } from '../../units/index.ts';
import type { Io } from '../io.ts';

/** Shorter work than this needs no sign of life. */
const patience = 500;
const pace = 100;

/** A line on a terminal's standard error that says how far long work is; nothing anywhere else. */
export class Progress {
  readonly #io: Io;
  readonly #total: number;
  readonly #what: string;
  readonly #began = performance.now();
  #shown = 0;

  constructor(total: number, io: Io, what = 'profiles') {
    this.#total = total;
    this.#what = what;
    this.#io = io;
  }

  /** Says that so much is done; called as often as one likes. */
  at(done: number): void {
    if (!this.#io.stderr.isTTY) return;
    const now = performance.now();
    if (now - this.#began < patience || now - this.#shown < pace) return;
    this.#shown = now;
    this.#io.stderr.write(
      `\r\u001B[K${done.toLocaleString('en')} of ${this.#total.toLocaleString('en')} ${this.#what}`,
    );
  }

  /** Takes the line away. */
  end(): void {
    if (this.#shown > 0) this.#io.stderr.write('\r\u001B[K');
  }
}

/** A line on a terminal's standard error that says what long work does now; nothing anywhere else. */
export class Activity {
  readonly #io: Io;
  #text = '';

  constructor(io: Io) {
    this.#io = io;
  }

  /** Shows what begins now, until the next thing does. */
  says(text: string): void {
    this.#text = text;
    if (this.#io.stderr.isTTY) this.#io.stderr.write(`\r\u001B[K${text}`);
  }

  /** Makes room for a line of the result, and shows the same below it. */
  around(write: () => void): void {
    if (this.#io.stderr.isTTY) this.#io.stderr.write('\r\u001B[K');
    write();
    if (this.#text !== '') this.says(this.#text);
  }
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Time for cleanup after a signal. A server that has stopped responding must not keep the process alive. */
const cleanupMilliseconds = 10_000;

/**
 * Aborts on SIGINT, SIGTERM or SIGHUP, so that the command can clean up. A second signal, or a cleanup that takes too
 * long, prints `leftBehind` and exits.
 */
export function cancelSignal(
  io: Io,
  leftBehind = 'Stopped before cleanup finished. Run dedup-planner measure --clean with the same --store.\n',
): { readonly signal: AbortSignal; readonly release: () => void } {
  const controller = new AbortController();
  let deadline: NodeJS.Timeout | undefined;
  const exit = (): void => {
    io.stderr.write(leftBehind);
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

const cells = 24;

/** A bar on a terminal's standard error with what is done, how fast, and how long it will take; nothing anywhere else. */
export class ProgressBar {
  readonly #io: Io;
  readonly #what: string;
  readonly #began = performance.now();
  #shown = 0;

  constructor(io: Io, what: string) {
    this.#io = io;
    this.#what = what;
  }

  /** Says which share of the work is done, and what it comes to in all where that is known; called as often as one likes. */
  at(share: number, total: number | undefined): void {
    if (!this.#io.stderr.isTTY || share <= 0) return;
    const now = performance.now();
    if (now - this.#began < patience || now - this.#shown < pace) return;
    this.#shown = now;
    const seconds = (now - this.#began) / 1000;
    const count = (value: number): string => Number(value.toPrecision(3)).toLocaleString('en');
    const done = total === undefined ? 0 : share * total;
    const rate = total === undefined ? '' : ` ${count(done)} ${this.#what}, ${count(done / seconds)} a second,`;
    const left = printSignificant(Math.ceil((seconds * (1 - share)) / share), 's', 2);
    this.#io.stderr.write(`\r\u001B[K${bar(share)}${rate} ${left} left`);
  }

  /** Takes the line away. */
  end(): void {
    if (this.#shown > 0) this.#io.stderr.write('\r\u001B[K');
  }
}

function bar(share: number): string {
  const full = Math.max(0, Math.min(cells, Math.round(share * cells)));
  return `${'█'.repeat(full)}${'░'.repeat(cells - full)} ${Math.floor(100 * Math.min(share, 1))}%`;
}
