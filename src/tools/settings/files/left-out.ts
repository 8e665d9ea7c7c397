import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Fault } from '../../../errors/input-error.ts';
import { findEnvironment } from '../environments.ts';
import { mentionsBroker } from '../shapes/connections.ts';
import { mentionsSettings, type SettingsFile } from '../syntax.ts';
import { classifyCopy } from './copies.ts';

const fixtures = /\/(?:fixtures?|__fixtures__|test[-_]?(?:data|resources|fixtures))\//;

/** Paths are relative to the directory that was searched, so that naming `.github` reads it. */
const notDeployed: readonly (readonly [what: string, path: RegExp])[] = [
  [
    'CI',
    /\/(?:\.github|\.gitlab|\.gitea|\.forgejo|\.circleci|\.buildkite|\.woodpecker|\.devcontainer|\.?ci)\/|\/(?:\.gitlab-ci|\.travis|\.drone|\.woodpecker|\.?appveyor|azure-pipelines|bitbucket-pipelines|buildspec|cloudbuild)[^/]*\.ya?ml$/,
  ],
  ['Compose', /\/(?:[^/]*[-._])?(?:docker-)?compose(?:[-._][^/]*)?\.ya?ml$/],
  ['test', fixtures],
  ['test', /\/test[-_][^/]*\.(?:ya?ml|json|properties|conf)$/],
];

/** Programs that declare infrastructure, by the file that marks their project, and how each gives something readable. */
const programs: readonly (readonly [tool: string, marker: RegExp, advice: string])[] = [
  ['AWS CDK', /\/cdk\.json$/, 'Run cdk synth, and pass the templates in cdk.out'],
  ['CDK for Terraform', /\/cdktf\.json$/, 'Run cdktf synth, and pass the cdk.tf.json files in cdktf.out'],
  ['cdk8s', /\/cdk8s\.yaml$/, 'Run cdk8s synth, and pass the manifests'],
  ['Pulumi', /\/Pulumi\.ya?ml$/, 'Set their values in a profile or with --set'],
  ['SST', /\/sst\.config\.[jt]s$/, 'Set their values in a profile or with --set'],
  ['Serverless Framework', /\/serverless\.[cm]?[jt]s$/, 'Pass the output of serverless print'],
];

const findProgram = (path: string): (typeof programs)[number] | undefined =>
  programs.find(([, marker]) => marker.test(`/${path.replaceAll('\\', '/')}`));

export const marksProgram = (path: string): boolean => findProgram(path) !== undefined;

export function reportProgram(name: string): Fault[] {
  const [tool, , advice] = findProgram(name) ?? [];
  return tool === undefined
    ? []
    : [{ place: name, message: `${tool} resources declared in code are not read. ${advice}` }];
}

/** A Compose file can have any name. Helm values can have the same keys. */
const looksLikeCompose = (path: string, text: string): boolean =>
  /\.ya?ml$/.test(path) &&
  !/values[^/]*$/.test(path) &&
  /^services:/m.test(text) &&
  /^[ \t]+(?:image:[ \t]*[^\s#]|build:)/m.test(text);

export const isTestEnvironment = (name: string): boolean => /^(?:tests?|testing|ci)$/i.test(name);

/** Files of a test environment that nobody selected. Next to a base file, the choice of environment excludes them. */
export function findTestEnvironments(paths: readonly string[], requested: readonly string[]): ReadonlySet<string> {
  const files = paths.map((path) => ({ path, ...findEnvironment(path.replaceAll('\\', '/')) }));
  const tests = new Set(files.filter(({ name = '' }) => isTestEnvironment(name) && !requested.includes(name)));
  const bases = new Set(files.flatMap((file) => (tests.has(file) ? [] : file.base)));
  return new Set([...tests].flatMap(({ path, base }) => (bases.has(base) ? [] : path)));
}

/**
 * Whether a file that was found in a directory describes no deployment.
 * @returns undefined if the file is to be read, and no fault if it has nothing relevant anyway
 */
export function leaveOut(
  { name, bytes }: SettingsFile,
  relativePath: string,
  isForTests: boolean,
): Fault[] | undefined {
  const path = `/${relativePath.replaceAll('\\', '/')}`;
  if (/\.(?:sql|ddl)$/i.test(name) || (/\.tf(?:vars)?$/i.test(name) && !fixtures.test(path))) return undefined;
  const text = new TextDecoder().decode(bytes);
  const what =
    notDeployed.find(([, pattern]) => pattern.test(path))?.[0] ??
    (looksLikeCompose(path, text) ? 'Compose' : isForTests ? 'test' : undefined);
  if (what === undefined) return undefined;
  const message = `a ${what} file may not describe production. To read it, pass its path`;
  return mentionsSettings(text) || mentionsBroker(text) ? [{ place: name, message }] : [];
}

/** The same for a backup or an example below `root`. */
export function leaveOutCopy({ name, bytes }: SettingsFile, path: string, root: string): Fault[] | undefined {
  const what = classifyCopy(`/${relative(root, path).replaceAll('\\', '/')}`, (other) => existsSync(join(root, other)));
  if (what === undefined) return undefined;
  const text = new TextDecoder().decode(bytes);
  const isRelevant =
    mentionsSettings(text) || mentionsBroker(text) || /\b(?:create|alter) table\b/i.test(text) || name.includes('.tf');
  return isRelevant ? [{ place: name, message: `looks like ${what}. To read it, pass its path` }] : [];
}
