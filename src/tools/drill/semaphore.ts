/** Limits how many tasks run at once. Waiting tasks continue in arrival order. */
export class Semaphore {
  readonly #waiting: (() => void)[] = [];
  #permits: number;

  constructor(permits: number) {
    this.#permits = permits;
  }

  async acquire(): Promise<void> {
    if (this.#permits > 0) this.#permits -= 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#permits += 1;
    else next();
  }

  async run<Result>(task: () => Promise<Result>): Promise<Result> {
    await this.acquire();
    return task().finally(() => this.release());
  }
}
