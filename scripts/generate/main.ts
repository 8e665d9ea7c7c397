import { writeFileSync } from 'node:fs';
import { generateHclGrammar, generatePageAsset } from './assets.ts';
import { generateIds } from './ids.ts';
import { generateLibraries } from './libraries.ts';
import { generatePresets } from './presets.ts';
import { generatePrices } from './prices.ts';
import { generateSystems } from './systems.ts';
import { writeModule } from './write-module.ts';

writeModule('ids', generateIds());
const systems = generateSystems();
writeModule('systems', systems.records);
writeModule('sources', systems.sources);
writeModule('libraries', generateLibraries());
const presets = generatePresets();
writeModule('presets', presets.texts);
writeModule('bare-presets', presets.bareTexts);
writeModule('preset-trees', presets.trees);
writeModule('prices', generatePrices());
const grammar = generateHclGrammar();
writeModule('hcl-grammar', grammar.text);
// Last, because the page imports the systems, presets and prices.
const page = await generatePageAsset(systems.pageRecords);
writeModule('page-asset', page.text);
// The build sees these assets only as strings, but needs their sources for the license notices.
writeFileSync('src/generated/embedded-files.json', JSON.stringify([...grammar.files, ...page.files], undefined, 2));
