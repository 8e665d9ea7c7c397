import { writeFileSync } from 'node:fs';
import { systemRecords } from '../../src/generated/systems.ts';
import { generatePageAsset } from './assets.ts';
import { printForPage, trimForPage } from './page-systems.ts';
import { writeModule } from './write-module.ts';

const { text, files, imported } = await generatePageAsset(
  printForPage([...systemRecords.values()].map((read) => trimForPage(read()))),
);
writeModule('page-asset', text);
// The build sees the page only as a string, but needs its sources for the license notices and the checksum.
writeFileSync('src/generated/page-files.json', JSON.stringify({ embedded: files, imported }, undefined, 2));
