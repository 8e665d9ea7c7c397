import { generateDesignChoices, generateFormulas } from './formulas.ts';
import { writeModule } from './write-module.ts';

writeModule('formulas', generateFormulas());
writeModule('design-choices', generateDesignChoices());
