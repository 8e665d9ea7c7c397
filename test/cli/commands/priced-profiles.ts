import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

// One day of keys is 19.31 GiB. With headroom on two nodes at $1 per GiB, it costs $46.35 per month.
const files = {
  'team/prices.yaml': 'services: {aws-rds: {prices: {storage: 1}}}',
  'team/day.yaml': `workload: {throughput: 2000/s}
source: {kind: queue}
design: inbox-table
inbox: {window: 1 d, rowSize: 120 B, key: {order: ascending}}
cost: {service: aws-rds, prices: prices.yaml}`,
  'week.yaml': 'extends: team/day.yaml\ninbox: {window: 7 d}',
  'busy.yaml': 'extends: week.yaml\nworkload: {throughput: 2100/s}',
};

export const run = (line: string, ...rest: string[]) =>
  runInMemory([...line.split(' '), ...rest], { cwd: folderWith(files) });
