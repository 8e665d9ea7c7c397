import { PassThrough } from 'node:stream';
import { ReadStream } from 'node:tty';

/**
 * The keys of a terminal, with a pause around each Enter. A search prompt ignores Enter until it has updated its list,
 * which loses the answer if both arrive together, as they do in a paste or over a slow connection.
 */
export class PacedInput extends PassThrough {
  /** Makes a prompt end at Ctrl-D. */
  readonly isTTY = true;
  readonly #terminal: NodeJS.ReadableStream;

  constructor(terminal: NodeJS.ReadableStream) {
    super();
    this.#terminal = terminal;
    terminal.pipe(this);
  }

  override _transform(keys: Buffer, _encoding: string, done: () => void): void {
    // Latin-1 keeps each byte as it is.
    this.#forward(
      keys
        .toString('latin1')
        .split(/([\r\n])/)
        .filter(Boolean),
      done,
    );
  }

  /** Called by readline, for the time of a prompt. */
  setRawMode(isRaw: boolean): void {
    if (this.#terminal instanceof ReadStream) this.#terminal.setRawMode(isRaw);
  }

  /** Stops reading, so that the process can exit. */
  release(): void {
    this.#terminal.unpipe(this).pause();
  }

  #forward([piece, ...rest]: readonly string[], done: () => void): void {
    if (piece === undefined) return done();
    this.push(piece, 'latin1');
    setImmediate(() => this.#forward(rest, done));
  }
}
