import { writeFileSync } from 'node:fs';
import { systemRecords } from '../../src/generated/systems.ts';
import { generatePageAsset } from './assets.ts';
import { trimForPage } from './page-systems.ts';
import { printRecords } from './print-records.ts';
import { writeModule } from './write-module.ts';

const { text, files, imported } = await generatePageAsset(
  printRecords([...systemRecords.values()].map((read) => trimForPage(read()))),
);
writeModule('page-asset', text);
// The build sees the page only as a string, but needs its sources for the license notices and the checksum.
writeFileSync('src/generated/page-files.json', JSON.stringify({ embedded: files, imported }, undefined, 2));
