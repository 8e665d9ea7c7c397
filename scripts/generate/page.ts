import { writeFileSync } from 'node:fs';
import { libraries } from '../../src/generated/libraries.ts';
import { systemNames } from '../../src/generated/names.ts';
import { listPriceFiles } from '../../src/generated/prices.ts';
import { systemRecords } from '../../src/generated/systems.ts';
import { generatePageAsset } from './assets.ts';
import { printForPage, printListForPage, trimForPage, trimNameForPage } from './page-systems.ts';
import { writeModule } from './write-module.ts';

const { text, files, imported } = await generatePageAsset({
  systems: printForPage([...systemRecords.values()].map((read) => trimForPage(read()))),
  names: printListForPage('systemNames =', systemNames.map(trimNameForPage)),
  libraries: printListForPage('libraries =', libraries),
  prices: printListForPage('listPriceFiles = () =>', listPriceFiles()),
});
writeModule('page-asset', text);
// The build sees the page only as a string, but needs its sources for the license notices and the checksum.
writeFileSync('src/generated/page-files.json', JSON.stringify({ embedded: files, imported }, undefined, 2));
