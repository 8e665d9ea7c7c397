import { generateHclGrammar, generatePageAsset } from './assets.ts';
import { generateIds } from './ids.ts';
import { generatePresets } from './presets.ts';
import { generatePrices } from './prices.ts';
import { writeModule } from './write-module.ts';

writeModule('ids', generateIds());
writeModule('presets', generatePresets());
writeModule('prices', generatePrices());
writeModule('hcl-grammar', generateHclGrammar());
// Last, because the page imports the presets and prices.
writeModule('page-asset', await generatePageAsset());
