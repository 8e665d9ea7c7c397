import { join } from 'node:path';
import { folderWith } from '../cli/folder.ts';

/** The path of a profile in which Kafka delivers more than one transaction per message can commit. */
export function writeBusyProfile(): string {
  const text = `source: {system: kafka, partitions: 48}
effect: {kind: relative, system: postgres, harm: financial}
workload: {throughput: 20000/s}
consumer: {rebalanceRate: 10/day}
producer: {upstreamHorizon: 10 min}
horizons: {outage: 4h, replay: 1d, deadLetter: none}
`;
  return join(folderWith({ 'kafka.yaml': text }), 'kafka.yaml');
}
