import { renderFormulaPage } from '../../report/reference/formula-page.ts';
import { command } from '../command.ts';
import { exitCodes } from '../verdict.ts';

/** `dedup-planner formulas`: the whole sheet, for a reader who checks the arithmetic. */
export const formulas = command({
  positionals: {},
  flags: {},
  examples: [['formulas > formulas.md', 'Save the formula reference; use `explain` to see a formula with your values']],
  run: (_args, io) => {
    io.stdout.write(renderFormulaPage());
    return exitCodes.fine;
  },
});
