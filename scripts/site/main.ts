import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pageAsset } from '../../src/generated/page-asset.ts';
import { plan } from '../../src/model/index.ts';
import { loadProfile, noSources } from '../../src/profile/index.ts';
import { renderPage } from '../../src/report/html/page.ts';
import { version } from '../../src/version.ts';
import { writeManual } from './manual.ts';

const [directory = 'dist-site'] = process.argv.slice(2);
const manual = 'manual';

// Few inputs, so that none is left over when a visitor selects other systems. Links that visitors have saved build on them.
const flags = [
  { flag: '--source', path: 'source.system', text: 'kafka' },
  { flag: '--database', path: 'effect.system', text: 'postgres' },
  { flag: '--throughput', path: 'workload.throughput', text: '2000/s' },
  { flag: '--partitions', path: 'source.partitions', text: '24' },
  { flag: '--cost', path: 'cost.service', text: 'aws' },
];

mkdirSync(directory, { recursive: true });
const page = renderPage(plan(loadProfile({ flags }, noSources)), { asset: pageAsset, version, manual });
writeFileSync(join(directory, 'index.html'), page);
writeManual(join(directory, manual));
// The page contains code under these licenses.
copyFileSync('LICENSE', join(directory, 'LICENSE.txt'));
copyFileSync('dist/THIRD-PARTY-NOTICES.txt', join(directory, 'THIRD-PARTY-NOTICES.txt'));
