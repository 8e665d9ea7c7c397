// The last stage: reads the systems again, now that the planner can check their defaults and designs.
import { modelChecks } from './model-checks.ts';
import { generateNames } from './names.ts';
import { generateSystems } from './systems.ts';

const { ids, cited } = generateSystems(modelChecks);
generateNames(ids, cited, modelChecks);
