// Takes the built CLI from the cache directory, if there is one, or else builds it and stores it there.
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import manifest from '../package.json' with { type: 'json' };
import { childEnvironment } from './environment.mjs';
import { buildPackages, hashSources, root, runtimePackages, sources } from './sources.mjs';

/** It is written and copied last, so it marks a complete build. */
const lastFile = 'dist/plan.schema.json';
const products = [...runtimePackages.map((name) => `node_modules/${name}`), 'dist/bundle', lastFile];

/** @param {string} directory */
const isBuilt = (directory) => products.every((path) => existsSync(join(directory, path)));

/** @param {string[]} paths @param {string} from @param {string} to */
function copy(paths, from, to) {
  for (const path of paths) cpSync(join(from, path), join(to, path), { recursive: true });
}

/** Without the test tools and database drivers. The lock file still decides the versions and checksums. */
function reduceManifest() {
  const { dependencies, devDependencies, ...rest } = manifest;
  const needed = Object.entries(devDependencies).filter(([name]) =>
    [...buildPackages, ...runtimePackages].includes(name),
  );
  return { ...rest, dependencies: { ...dependencies, ...Object.fromEntries(needed) } };
}

function build() {
  const cwd = mkdtempSync(join(tmpdir(), 'dedup-planner-build-'));
  /** @type {import('node:child_process').CommonExecOptions} */
  const options = { cwd, env: childEnvironment, stdio: 'inherit' };
  try {
    copy(sources, root, cwd);
    writeFileSync(join(cwd, 'package.json'), JSON.stringify(reduceManifest()));
    // The binary of esbuild is an optional dependency, which the caller's settings could leave out.
    execSync('npm ci --omit=peer --include=optional --ignore-scripts --no-audit --no-fund --loglevel=error', options);
    execFileSync(process.execPath, ['scripts/build.mjs'], options);
    copy(products, cwd, root);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

// A second gate in the same job finds the build of the first.
if (!isBuilt(root)) {
  const cached = process.argv[2] === undefined ? undefined : join(process.argv[2], hashSources());
  if (cached !== undefined && isBuilt(cached)) {
    copy(products, cached, root);
    console.log('Using the cached build of dedup-planner.');
  } else {
    build();
    if (cached !== undefined) copy(products, root, cached);
  }
}
