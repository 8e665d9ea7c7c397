import { describe, expect, it } from 'vitest';
import { loadProfile } from '../../../src/index.ts';
import { evaluateProfile } from '../../../src/model/evaluation/evaluation.ts';
import { inputAt, inputPaths } from '../../../src/model/inputs/index.ts';
import { withValues } from '../../../src/model/inputs/profile.ts';

const quantities = inputPaths.filter((path) => inputAt(path)?.kind === 'quantity');

describe.each(['payments-ledger', 'rabbitmq-to-postgres'])('varying an input of %s', (preset) => {
  const profile = loadProfile({ preset, values: { workload: { throughput: 500 } } });
  const { vary } = evaluateProfile(profile);

  // For some inputs 0 means "none", which formulas read as absent.
  it.each([0, 3])('to %d gives the results of a profile with that value', (value) => {
    const differences = quantities.flatMap((path) => {
      const expected = evaluateProfile(withValues(profile, { [path]: value }));
      const ids = [path, ...expected.figures.map(({ id }) => id)];
      return [vary([path])(value), vary([path], ids)(value)].flatMap((read) =>
        ids.filter((id) => !Object.is(read(id), expected.read(id))).map((id) => `${path}: ${id}`),
      );
    });
    expect(differences).toEqual([]);
  });

  it('leaves earlier results unchanged', () => {
    const at = vary(['workload.throughput', 'inbox.window']);
    const results = [at(10, 60), at(20, 120)];
    expect(results.map((read) => [read('traffic.perDay'), read('inbox.window')])).toEqual([
      [864_000, 60],
      [1_728_000, 120],
    ]);
  });
});
