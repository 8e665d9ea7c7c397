// dedup-planner's package.json accepts any version of a driver, because npm would otherwise change or reject the one
// that the user's service already has. The version is checked here instead, when a command needs the driver.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listAncestors } from '../../files/repository.ts';
import { codeOf, StoreError } from './driver.ts';

/** `oldest` is the first minor version that is accepted, and `tested` is the one that the tests run. */
export const drivers = {
  '@duckdb/node-api': { oldest: '1.4', tested: '1.5.6-r.1' },
  '@electric-sql/pglite': { oldest: '0.3', tested: '0.5.17' },
  '@nats-io/jetstream': { oldest: '3.0', tested: '3.4.0' },
  '@nats-io/transport-node': { oldest: '3.0', tested: '3.4.0' },
  '@platformatic/kafka': { oldest: '1.35', tested: '1.35.0' },
  amqplib: { oldest: '0.10', tested: '2.3.1' },
  mysql2: { oldest: '3.2', tested: '3.24.5' },
  'node-sqlite3-wasm': { oldest: '0.8', tested: '0.8.60' },
  pg: { oldest: '8.11', tested: '8.23.1' },
  redis: { oldest: '5.0', tested: '6.3.1' },
} as const;

export type DriverName = keyof typeof drivers;

/** The version of the package that an import would load. Undefined if it is not installed or declares no version. */
function findVersion(name: DriverName): string | undefined {
  try {
    const manifest = listAncestors(dirname(fileURLToPath(import.meta.resolve(name))))
      .map((directory) => join(directory, 'package.json'))
      .filter((file) => existsSync(file))
      .map((file): unknown => JSON.parse(readFileSync(file, 'utf8')))
      // A package can contain nested package.json files that only set the module type, and have no version.
      .findLast((each) => each instanceof Object && 'version' in each);
    return manifest instanceof Object && 'version' in manifest ? String(manifest.version) : undefined;
  } catch {
    // Ignored here, because the import that follows reports the problem.
    return undefined;
  }
}

const isOlder = (version: string, oldest: string): boolean =>
  version.localeCompare(oldest, 'en', { numeric: true }) < 0;

/** Yarn Plug'n'Play throws the CommonJS error code, MODULE_NOT_FOUND, even for an ES module import. */
const isMissing = (error: unknown): boolean => ['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'].includes(codeOf(error));

async function reportUnusable(packages: readonly DriverName[], problem: string): Promise<StoreError> {
  const { installAdvice } = await import('./install-advice.ts');
  const tested = packages.map((name) => `${name}@${drivers[name].tested}`);
  return new StoreError('driver-missing', problem, installAdvice(tested.join(' ')));
}

/**
 * Loads a driver, if it is installed and new enough.
 * @param names its npm packages
 * @throws StoreError that says what to install.
 */
export async function loadDriver<Loaded>(
  names: DriverName | readonly DriverName[],
  load: () => Promise<Loaded>,
  readVersion = findVersion,
): Promise<Loaded> {
  const packages = [names].flat();
  const outdated = packages.find((name) => isOlder(readVersion(name) ?? drivers[name].tested, drivers[name].oldest));
  if (outdated !== undefined) {
    throw await reportUnusable(
      packages,
      `the driver "${outdated}" is version ${readVersion(outdated)}, but this command needs ${drivers[outdated].oldest} or later. ` +
        'If your own code needs the older one, install dedup-planner and the driver in another directory. Otherwise, upgrade it',
    );
  }
  try {
    return await load();
  } catch (error) {
    throw isMissing(error)
      ? await reportUnusable(packages, `the driver "${packages.join('" with "')}" is not installed`)
      : error;
  }
}
