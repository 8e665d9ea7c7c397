import { createInterface } from 'node:readline';
import * as v from 'valibot';
import { afterAll } from 'vitest';
import { classPath } from '../../services.ts';
import { startJava } from '../../tools/drill/kafka/java.ts';

/** A Java object by the name of its class. OTHER is a String that is bound as `Types.OTHER`. */
export interface Value {
  readonly type: string;
  readonly text?: string;
  readonly items?: readonly Value[];
}

interface Request {
  readonly command: string;
  readonly url?: string;
  readonly settings?: Readonly<Record<string, string>>;
  readonly sql?: string;
  readonly values?: readonly Value[];
}

const rows = v.array(v.array(v.object({ type: v.string(), text: v.string() })));
const result = v.union([v.literal('done'), v.number(), rows]);
const replySchema = v.union([v.object({ result }), v.object({ error: v.string() })]);

export type Result = v.InferOutput<typeof result>;
export type Java = (request: Request) => Promise<Result>;

/** One JVM for all tests of a file, because it takes seconds to start. */
export function startTools(): Java {
  const { child, exited } = startJava(new URL('Tools.java', import.meta.url).href, [], classPath('flyway'));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  afterAll(async () => {
    child.kill();
    await exited;
  });
  return async (request) => {
    child.stdin.write(`${JSON.stringify(request)}\n`);
    const line = await lines.next();
    if (line.done === true) await exited;
    const reply = v.parse(replySchema, JSON.parse(String(line.value)));
    if ('error' in reply) throw new Error(reply.error);
    return reply.result;
  };
}
