import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runBuilt } from '../../cli/built-program.ts';
import { folderWith } from '../../cli/folder.ts';

test('the built program writes every setting of a section into the profile', () => {
  const cwd = folderWith({
    'consumer.properties':
      'group.id=billing\nmax.poll.records=25\nmax.poll.interval.ms=60000\nsession.timeout.ms=30000\n',
  });
  expect(runBuilt(['settings', 'consumer.properties', '--write', 'service.yaml'], { cwd }).code).toBe(0);
  const written = readFileSync(join(cwd, 'service.yaml'), 'utf8');
  for (const line of ['fetch: 25 msg', 'pollInterval: 1 min', 'sessionTimeout: 30 s']) expect(written).toContain(line);
});
