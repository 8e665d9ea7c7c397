import { randomUUID } from 'node:crypto';
import { createClient } from 'redis';
import * as v from 'valibot';
import { onTestFinished } from 'vitest';
import type { Message } from '../conformance/handler.ts';
import type { Written } from '../write-files.ts';
import { deadLetter, type TestStore } from './store.ts';

const readComments = ({ names, read }: Written): string => read(names[0] ?? '').replaceAll('\n-- ', ' ');

/** Fills in a pattern such as "dedup:CONSUMER:message_key". A field that is missing becomes an empty string. */
const nameKey = (pattern: string, message: Message): string =>
  pattern.replace('CONSUMER', 'billing').replaceAll(/message_key|key_\d/g, (field) => String(message[field] ?? ''));

export const defineRedis = (name: string, url: string): TestStore => ({
  name,
  id: 'redis',
  install: async (first) => {
    let files = first;
    const client = await createClient({ url }).connect();
    // The tag stands for the keyspace of one application, with its business data and its dedup keys.
    const tag = `{${randomUUID()}}:`;
    const listKeys = () => client.keys(`${tag}*`);
    onTestFinished(async () => {
      for (const key of await listKeys()) await client.del(key);
      client.destroy();
    });
    const locate = (message: Message): string =>
      tag + nameKey(/[Tt]he dedup key is (\S+)\./.exec(readComments(files))?.[1] ?? '', message);
    return {
      run: async (exported, message, { token, effect } = {}) => {
        const script = files.read(`consumer.${exported.replaceAll(/[A-Z]/g, '_$&').toLowerCase()}.lua`);
        const known: Readonly<Record<string, string>> = {
          'dedup key': locate(message),
          account: tag + String(message['account'] ?? 'account'),
          'offset key': `${tag}offset:${message['topic']}:${message['partition_number'] ?? message['shard_id']}`,
          'old name of the dedup key': tag + nameKey('message_key', message),
        };
        const keys =
          /^-- KEYS: ([^.]+)/m
            .exec(script)?.[1]
            ?.split(', ')
            .map((key) => known[key] ?? key) ?? [];
        const fields = /ARGV: (message\..+?)\. /.exec(script.replaceAll(/\n(?:-- )?/g, ' '))?.[1]?.split(', ');
        const amount = effect && (effect === 'working' ? '1' : 'not a number');
        const values = fields?.map((field) =>
          field === 'amount' ? amount : String(message[field.replace('message.', '')]),
        ) ?? [token, amount];
        const reply = client.eval(script, { keys, arguments: values.filter((value) => value !== undefined) });
        return v.parse(v.string(), await reply.catch(deadLetter));
      },
      readBalance: async () => Number(await client.hGet(`${tag}account`, 'balance')),
      readTtl: (message_key) => client.ttl(locate({ message_key })),
      age: async (seconds) => {
        for (const key of await listKeys()) {
          const left = await client.pTTL(key);
          if (left >= 0) await client.pExpire(key, left - seconds * 1000);
        }
      },
      // Redis never returns an expired key.
      clean: () => Promise.resolve(),
      plant: async (message_key) => {
        await client.set(locate({ message_key }), 'business data', { expiration: { type: 'EX', value: 600 } });
        return () => client.get(locate({ message_key }));
      },
      deploy: (other) => Promise.resolve(void (files = other)),
    };
  },
});
