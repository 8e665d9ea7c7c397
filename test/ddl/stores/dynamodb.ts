import * as v from 'valibot';
import { onTestFinished } from 'vitest';
import { services } from '../../services.ts';
import type { Handler } from '../conformance/handler.ts';
import { call, deadLetter, importFiles, readEarlierNames, type TestStore } from './store.ts';

const itemSchema = v.record(v.string(), v.record(v.string(), v.string()));
const replySchema = v.object({
  __type: v.optional(v.string(), ''),
  Item: v.optional(itemSchema),
  Items: v.optional(v.array(itemSchema), []),
  CancellationReasons: v.optional(v.array(v.object({ Code: v.string(), Item: v.optional(itemSchema) }))),
  TimeToLiveDescription: v.optional(v.object({ AttributeName: v.optional(v.string()) })),
});

/** Sends a request of the DynamoDB API to the emulator, which does not check signatures. It throws as the SDK does. */
export async function send(action: string, request: unknown): Promise<v.InferOutput<typeof replySchema>> {
  const headers = {
    'Content-Type': 'application/x-amz-json-1.0',
    'X-Amz-Target': `DynamoDB_20120810.${action}`,
    Authorization: 'AWS4-HMAC-SHA256 Credential=dummy/20260101/us-east-1/dynamodb/aws4_request, Signature=dummy',
  };
  const response = await fetch(services.moto, { method: 'POST', headers, body: JSON.stringify(request) });
  const text = await response.text();
  const reply = v.parse(replySchema, JSON.parse(text));
  if (response.ok) return reply;
  const { __type: type, Item, CancellationReasons } = reply;
  throw Object.assign(new Error(text), { name: type.split('#').at(-1), Item, CancellationReasons });
}

export async function createTable(request: unknown): Promise<void> {
  await send('CreateTable', request);
  onTestFinished(async () => void (await send('DeleteTable', v.parse(v.object({ TableName: v.string() }), request))));
}

const account = { TableName: 'account', Key: { id: { S: '1' } } };
const working = { ...account, UpdateExpression: 'ADD balance :one', ExpressionAttributeValues: { ':one': { N: '1' } } };
const effects = { working, failing: { ...working, ConditionExpression: 'attribute_exists(no_such_attribute)' } };

/** For each export, the outcome of a success, and of a failed first condition where the comments give one. */
const outcomes: Readonly<Record<string, readonly [success: string, rejection?: string]>> = {
  insertKey: ['new'],
  applyOnce: ['applied'],
  claimKey: ['claimed'],
  completeClaim: ['completed', 'lost'],
  releaseClaim: ['released', 'lost'],
  addPartition: ['added', 'kept'],
  advanceOffset: ['applied', 'fenced'],
};

const failedCondition = v.union([
  v.object({ name: v.literal('ConditionalCheckFailedException') }),
  v.object({ CancellationReasons: v.looseTuple([v.object({ Code: v.literal('ConditionalCheckFailed') })]) }),
]);

export const dynamodb: TestStore = {
  name: 'DynamoDB on moto',
  id: 'dynamodb',
  install: async (first) => {
    let [files, code] = [first, await importFiles(first)];
    // Up to 0.8.0, these exports were the requests themselves.
    const build = (name: string) =>
      typeof code[name] === 'function' ? call(code[name], readEarlierNames(files)) : code[name];
    for (const name of ['createOffsetsTable', 'createKeysTable']) if (name in code) await createTable(build(name));
    if ('enableTtl' in code) await send('UpdateTimeToLive', build('enableTtl'));
    await createTable({
      TableName: 'account',
      AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
      KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
      BillingMode: 'PAY_PER_REQUEST',
    });
    const attempt: Handler['run'] = async (name, message, { token, effect } = {}) => {
      const comment = new RegExp(`^// (\\w+)\\..*\\n(?://.*\\n)*export function ${name}\\(`, 'm');
      const action = comment.exec(files.read('consumer.queries.mjs'))?.[1] ?? '';
      const request = call(
        code[name],
        readEarlierNames(files),
        message,
        token,
        effect && [{ Update: effects[effect] }],
      );
      const [success, rejection] = outcomes[name] ?? [];
      try {
        const { Item } = await send(action, request);
        return success ?? Object.values(Item?.['applied_offset'] ?? {}).join();
      } catch (error) {
        if (rejection !== undefined && v.is(failedCondition, error)) return rejection;
        if (rejection !== undefined) throw error;
        const outcome = String(call(code['readRejection'], error));
        if (outcome === 'duplicate' && 'createOffsetsTable' in code) await attempt('advanceOffset', message);
        return outcome;
      }
    };
    const findTable = () => v.parse(v.object({ TableName: v.string() }), build('createKeysTable'));
    const read = async (key: string) =>
      (await send('GetItem', { ...findTable(), Key: { message_key: { S: key } } })).Item;
    const readExpiry = async (item: v.InferOutput<typeof itemSchema> | undefined): Promise<number> => {
      const attribute = (await send('DescribeTimeToLive', findTable())).TimeToLiveDescription?.AttributeName ?? '';
      return Number(item?.[attribute]?.['N']);
    };
    const listItems = async () => (await send('Scan', findTable())).Items;
    return {
      run: (...args) => attempt(...args).catch(deadLetter),
      readBalance: async () => Number((await send('GetItem', account)).Item?.['balance']?.['N'] ?? 0),
      readTtl: async (key) => (await readExpiry(await read(key))) - Date.now() / 1000,
      age: async (seconds) => {
        for (const item of await listItems()) {
          const expires_at = { N: String((await readExpiry(item)) - seconds) };
          await send('PutItem', { ...findTable(), Item: { ...item, expires_at } });
        }
      },
      // moto has no TTL process.
      clean: async () => {
        for (const item of await listItems()) {
          if ((await readExpiry(item)) < Date.now() / 1000)
            await send('DeleteItem', { ...findTable(), Key: { message_key: item['message_key'] } });
        }
      },
      plant: async (key) => {
        await send('PutItem', { ...findTable(), Item: { message_key: { S: key }, subject: { S: 'business data' } } });
        return () => read(key);
      },
      deploy: async (other) => {
        [files, code] = [other, await importFiles(other)];
      },
    };
  },
};
