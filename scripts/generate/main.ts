// The third stage: what is derived from the complete model.
import { writeFileSync } from 'node:fs';
import { generateHclGrammar } from './assets.ts';
import { generateIds } from './ids.ts';
import { generateLibraries } from './libraries.ts';
import { generatePresets } from './presets.ts';
import { writeModule } from './write-module.ts';

writeModule('ids', generateIds());
writeModule('libraries', generateLibraries());
const presets = generatePresets();
writeModule('presets', presets.texts);
writeModule('bare-presets', presets.bareTexts);
writeModule('preset-trees', presets.trees);
const grammar = generateHclGrammar();
writeModule('hcl-grammar', grammar.text);
// The build sees this asset only as a string, but needs its source for the license notices.
writeFileSync('src/generated/grammar-files.json', JSON.stringify({ embedded: grammar.files }, undefined, 2));
