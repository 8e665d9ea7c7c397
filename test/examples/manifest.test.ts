import { expect, test } from 'vitest';
import devPackages from '../../dev-packages/package.json' with { type: 'json' };
import example from '../../examples/payments-ledger/package.json' with { type: 'json' };
import project from '../../package.json' with { type: 'json' };

test('the example is type-checked against the versions that it installs', () => {
  expect(example.dependencies).toEqual({
    '@platformatic/kafka': devPackages.dependencies['platformatic-kafka2'].replace('npm:@platformatic/kafka@', ''),
    pg: project.devDependencies.pg,
    valibot: project.dependencies.valibot,
  });
});
