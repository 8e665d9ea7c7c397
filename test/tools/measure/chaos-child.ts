import { defaultLimits } from '../../../src/tools/connections/driver.ts';
import { measure } from '../../../src/tools/measure/measure.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { shapeInbox } from './tables.ts';

// Measures several stores at once, without end, until it is killed. Says so when rows are in each of them; measurements
// on one Redis wait for one another.
const begun = new Set<string>();
const addresses = process.argv.slice(2);
const servers = new Set(addresses).size;
await Promise.all(
  addresses.map((address) =>
    measure({
      address: parseStore(address),
      shape: shapeInbox(parseStore(address).kind),
      rows: 5_000_000,
      limits: defaultLimits,
      signal: new AbortController().signal,
      onProgress: () => {
        if (begun.size < servers && begun.add(address).size === servers) process.stdout.write('all');
      },
    }),
  ),
);
