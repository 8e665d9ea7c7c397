// The second stage: the code of the formulas, from their declarations.
import { generateFormulas, generateTrees } from './formulas.ts';
import { writeModule } from './write-module.ts';

writeModule('formulas', generateFormulas());
writeModule('formula-trees', generateTrees());
