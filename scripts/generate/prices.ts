import { readdirSync, readFileSync } from 'node:fs';
import { createPriceSchema } from '../../src/model/inputs/price-file.ts';
import { readDataFile } from './data-file.ts';

/** The built-in price files, which have the schema of a user's. */
export function generatePrices(): string {
  const files = readdirSync('prices')
    .toSorted()
    .map((name) => {
      const { parse, content } = readDataFile({ name: `prices/${name}`, text: readFileSync(`prices/${name}`, 'utf8') });
      return parse(createPriceSchema(), content);
    });
  return `import type { PriceFile } from '../model/inputs/price-file.ts';

export const listPriceFiles = (): readonly PriceFile[] => ${JSON.stringify(files)};`;
}
