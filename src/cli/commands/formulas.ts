import { renderFormulaPage } from '../../report/reference/formula-page.ts';
import { command } from '../command.ts';
import { exitCodes } from '../verdict.ts';

/** `dedup-planner formulas`: prints the formula of every metric as Markdown, so that a reader can verify the model. */
export const formulas = command({
  positionals: {},
  flags: {},
  examples: [['formulas > formulas.md', 'Save the formula reference; use `explain` to see a formula with your values']],
  run: (_args, io) => {
    io.stdout.write(renderFormulaPage());
    return exitCodes.fine;
  },
});
