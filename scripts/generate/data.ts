// The first stage: data that the planner imports.
import { generateNames } from './names.ts';
import { generatePrices } from './prices.ts';
import { generateSystems } from './systems.ts';
import { writeModule } from './write-module.ts';

const systems = generateSystems();
writeModule('systems', systems.records);
writeModule('sources', systems.sources);
writeModule('names', generateNames(systems.ids, systems.cited));
writeModule('prices', generatePrices());
