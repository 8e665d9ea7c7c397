import { generateDesignChoices, generateFormulas, generateTrees } from './formulas.ts';
import { writeModule } from './write-module.ts';

writeModule('formulas', generateFormulas());
writeModule('formula-trees', generateTrees());
writeModule('design-choices', generateDesignChoices());
