import { describe, expect, it } from 'vitest';
import { presetNames, profileSources } from '../../src/files/profile-files.ts';
import { parseEmbeddedData } from '../../src/page/embedded.ts';
import { loadProfile } from '../../src/profile/index.ts';

const sources = profileSources(process.cwd());

const changes = [
  [],
  ['inbox.window=1d', 'workload.throughput=5k msg/s'],
  ['consumer.commitEvery=500 msg'],
  ['consumer.commitInterval=1 s'],
  ['source.system=sqs-standard', 'source.kind=queue'],
  ['horizons.retryDelays=30s, 5 min'],
  ['inbox.store=postgres', 'inbox.rowSize=300 B'],
  ['producer.retryRate=0.02%..0.2%'],
];

describe.each(presetNames())('a profile loaded from %s', (preset) => {
  it.each(changes)('and changed later equals one that is loaded with the same changes: %s %s', (...settings) => {
    const flags = settings
      .filter((setting) => typeof setting === 'string')
      .map((setting) => {
        const [path = '', text = ''] = setting.split('=');
        return { flag: '--set', path, text };
      });
    const base = loadProfile({ preset }, sources);
    expect(loadProfile({ base, flags }, sources)).toEqual(loadProfile({ preset, flags }, sources));
  });

  it('has the same inputs after it is embedded in the page and parsed', () => {
    const base = loadProfile(
      { preset, flags: [{ flag: '--set', path: 'producer.retryRate', text: '0.1%..1%' }] },
      sources,
    );
    const { name, description, inputs } = base;
    const { profile } = parseEmbeddedData(JSON.stringify({ name, description, inputs: [...inputs.values()] }));
    expect(profile.inputs).toEqual(inputs);
  });
});
