import * as v from 'valibot';
import { described, type DocumentOf, documentSchema, input, number, text, texts, unit } from './document.ts';
import { figure } from './plan.ts';

const explainedFigure = v.object({
  ...figure.entries,
  label: text,
  expression: described(text, 'mathjs syntax over the ids in reads and the constants of the model.'),
  reads: described(texts, 'The inputs and metrics that the expression names.'),
  source: text,
  note: text,
});

/** The JSON output of the `explain` command: how one metric is computed, or all metrics if none is named. */
export const explainSchema = documentSchema(
  'explanation/v1',
  {
    title: 'Explanation of a metric or input',
    description: 'The requested metric or input with its dependencies, or every metric if none was requested.',
  },
  {
    asked: v.exactOptional(described(text, 'The id of the metric, or the path of the input.')),
    meaning: v.exactOptional(text),
    figures: described(
      v.record(text, explainedFigure),
      'The metric and the metrics that it depends on. Those without a value are absent.',
    ),
    inputs: described(v.record(text, input), 'The inputs that these metrics depend on.'),
    constants: v.record(text, v.object({ value: number, unit, note: text })),
    matches: v.exactOptional(
      described(
        v.array(v.object({ id: text, kind: v.picklist(['input', 'figure']), label: text, note: text })),
        'The results of a keyword search, best first.',
      ),
    ),
    readBy: v.exactOptional(described(texts, 'The metrics that use the requested input.')),
  },
);

export type ExplainDocument = DocumentOf<typeof explainSchema>;
