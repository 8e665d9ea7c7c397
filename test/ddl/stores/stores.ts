import { MongoClient } from 'mongodb';
import { MongoClient as MongoClient5 } from 'mongodb5';
import { services } from '../../services.ts';
import { dynamodb } from './dynamodb.ts';
import { defineMongodb } from './mongodb.ts';
import { defineRedis } from './redis.ts';

export const redisStores = [
  defineRedis('Redis 7', services.redis),
  defineRedis('Redis 8', services.redis8),
  defineRedis('Valkey', services.valkey),
];

const mongodb = defineMongodb('MongoDB with driver 7', () => new MongoClient(services.mongodb));

/** The stores whose code is JavaScript. Up to version 5, the MongoDB driver returns other results. */
export const moduleStores = [
  mongodb,
  defineMongodb('MongoDB with driver 5', () => new MongoClient5(services.mongodb)),
  dynamodb,
];

export const stores = [...redisStores, ...moduleStores];

/** The code of version 0.2.0 did not work with driver 5. */
export const releasedStores = [...redisStores, mongodb, dynamodb];
