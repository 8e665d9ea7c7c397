import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { afterAll, expect, onTestFinished } from 'vitest';
import { startJava } from '../../tools/drill/kafka/java.ts';
import { services } from '../../services.ts';

let java: ReturnType<typeof startJava>;
let replies: AsyncIterator<string>;

/** Each test file that uses a partition calls this first. The client stops with that file. */
export function startClient(): void {
  java = startJava(new URL('Client.java', import.meta.url).href, [new URL(services.kafka).host]);
  replies = createInterface({ input: java.child.stdout })[Symbol.asyncIterator]();
  afterAll(() => {
    java.child.stdin.end();
    return java.exited;
  });
}

const patience = { timeout: 30_000 };

/** One partition of a real topic, used through the Java clients. A record's value is its message number. */
export class Partition {
  readonly topic: string;
  readonly number: number;

  constructor(topic: string, number = 0) {
    this.topic = topic;
    this.number = number;
  }

  async run(command: string, ...args: readonly (string | number)[]): Promise<string> {
    java.child.stdin.write(`${[command, this.topic, this.number, ...args].join(' ')}\n`);
    const reply = String((await replies.next()).value);
    if (!reply.startsWith('ok')) throw new Error(reply);
    return reply.slice(3);
  }

  async create(): Promise<void> {
    const id = await this.run('create');
    await expect.poll(() => this.run('id'), patience).toBe(id);
    await expect.poll(() => this.run('range'), patience).toBe('0 0');
  }

  async recreate(): Promise<void> {
    await this.run('delete');
    await this.create();
  }

  async grow(): Promise<void> {
    await this.run('grow');
    await expect.poll(() => this.run('range'), patience).toBe('0 0');
  }

  async readRange(): Promise<{ first_offset: number; end_offset: number }> {
    const [first, end] = (await this.run('range')).split(' ');
    return { first_offset: Number(first), end_offset: Number(end) };
  }

  async send(from: number, to: number, { mode = 'plain', time = Date.now() } = {}): Promise<void> {
    await this.run('send', mode, time, ...Array.from({ length: to - from + 1 }, (_, index) => from + index));
  }
}

export async function createTopic(): Promise<Partition> {
  const partition = new Partition(`ddl-${randomUUID().slice(0, 8)}`);
  await partition.create();
  onTestFinished(async () => void (await partition.run('delete')));
  return partition;
}
