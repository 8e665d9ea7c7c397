import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { sensitivityOf } from '../../../src/model/explore/sensitivity.ts';
import { sensitivityFormats } from '../../../src/report/explore/sensitivity.ts';
import { ranged } from '../../model/explore/ranged-profile.ts';

const options = { width: 100, color: new Chalk({ level: 0 }), version: '1.2.3' };
const profile = ranged({ 'producer.retryRate': '0.02%..0.2%', 'consumer.commitInterval': '1..5..10 s' });
const sensitivity = sensitivityOf(profile, ['duplicates.total', 'inbox.rows'], { samples: 10_000, seed: 1 });

describe('the sensitivity report', () => {
  it('ranks the inputs of each metric, and explains the method', () => {
    const text = sensitivityFormats.text(sensitivity, options);
    expect(text.indexOf('retry-rate')).toBeLessThan(text.indexOf('commit-interval'));
    expect(text).toContain('10,000 samples (seed 1, 40,000 evaluations)');
    expect(text).toMatch(/inbox\.rows \(inbox rows\)\n +This metric does not depend on the input ranges\./);
  });

  it('has one table per metric in Markdown', () => {
    expect(sensitivityFormats.markdown(sensitivity)).toMatch(/\| retry-rate \| [\d.]+% \| [\d.]+% \|/);
  });

  it('has plain numbers in JSON', () => {
    const document: unknown = JSON.parse(sensitivityFormats.json(sensitivity, options));
    expect(document).toMatchObject({
      schema: 'dedup-planner/sensitivity/v1',
      version: '1.2.3',
      profile: { name: 'ranged' },
      samples: 10_000,
      seed: 1,
      figures: {
        'duplicates.total': {
          unit: 'msg/day',
          inputs: [{ paths: ['producer.retryRate'], atLow: 134_560 }, { paths: ['consumer.commitInterval'] }],
        },
        'inbox.rows': { inputs: [], because: 'constant' },
      },
    });
  });
});
