import { type ChildProcess, fork } from 'node:child_process';
import { StoreError } from '../../connections/driver.ts';
import { redact } from '../../connections/store-url.ts';
import type { EmbeddedHost } from '../embedded/host.ts';
import type { ConsumerConfig } from './config.ts';
import { type Action, type Command, createCounters, type Milestone, type Report } from './messages.ts';

const stderrTailLength = 1000;

const running = new Set<ChildProcess>();

/**
 * Kills all consumers when the drill exits. One that is paused with SIGSTOP could not notice that and exit by itself.
 */
function killAll(): void {
  for (const child of running) child.kill('SIGKILL');
}

/** The drill's handle on a consumer process. */
export class ConsumerProcess {
  counters = createCounters();
  readonly #child: ChildProcess;
  readonly #host: EmbeddedHost;
  readonly #closed: Promise<unknown>;
  readonly #reached = new Set<Milestone>();
  #isKilled = false;

  constructor(program: string, config: ConsumerConfig, host: EmbeddedHost, onError: (error: unknown) => void) {
    const secrets = [...config.broker.secrets, ...config.database.secrets];
    const child = fork(program, [], {
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      execArgv: [],
      env: { ...process.env, NODE_NO_WARNINGS: '1' },
    });
    this.#child = child;
    this.#host = host;
    this.#closed = new Promise((resolve) => child.once('close', resolve));
    if (running.size === 0) process.on('exit', killAll);
    running.add(child);

    let stderr = '';
    child.stderr?.on('data', (text: Buffer) => (stderr = (stderr + text.toString()).slice(-stderrTailLength)));
    // Sending to a process that has just ended fails, and the close event reports that.
    child.on('error', () => undefined);
    child.once('close', () => {
      running.delete(child);
      if (running.size === 0) process.off('exit', killAll);
      if (this.isAlive)
        onError(new StoreError('failed', redact(`a consumer exited unexpectedly. ${stderr}`.trim(), { secrets })));
    });
    child.on('message', (report: Report) => {
      if (this.#isKilled) return;
      if (report.type === 'reached') this.#reached.add(report.milestone);
      else if (report.type === 'counters') this.counters = report.counters;
      else if (report.type === 'failed')
        onError(new StoreError(report.kind, redact(report.message, { secrets }), report.advice));
      else
        host
          .handle(report.request)
          .then((response) => this.#send({ type: 'response', id: report.id, response }), onError);
    });
    this.#send({ type: 'prepare', config });
  }

  get isAlive(): boolean {
    return !this.#isKilled;
  }

  hasReached(milestone: Milestone): boolean {
    return this.#reached.has(milestone);
  }

  /** Starts an action. `hasReached` tells when it is complete. */
  request(action: Action): void {
    if (action === 'reconnect') this.#host.disconnectBroker();
    this.#reached.delete(action);
    this.#send({ type: action });
  }

  async kill(): Promise<void> {
    this.#isKilled = true;
    this.#child.kill('SIGKILL');
    await this.#closed;
    await this.#host.close();
  }

  pause(): void {
    this.#child.kill('SIGSTOP');
  }

  resume(): void {
    this.#child.kill('SIGCONT');
  }

  #send(command: Command): void {
    if (this.#child.connected) this.#child.send(command);
  }
}
