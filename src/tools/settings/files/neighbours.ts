// Finds the files in the same directory that override a configuration file or lie under it, such as `values-prod.yaml` for
// `values.yaml`. They are deployed together with the file that the user named, so they are read too.
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { decodeText } from '../../../files/text.ts';
import { chooseEnvironment, findEnvironment, findStage, isAutoLoaded, isShared, isStageName } from '../environments.ts';
import { isHidden } from '../shapes/terraform-modules.ts';
import { isOverrideFile } from '../shapes/terraform-overrides.ts';
import { maxFileBytes } from '../tree.ts';
import { classifyCopy } from './copies.ts';
import { nonConfigurationFiles } from './search.ts';
import { isSpringFile, listSpringNeighbours } from './spring-neighbours.ts';

/** A file that can override another one, and the environment in which it does. */
export interface Neighbour {
  readonly path: string;
  readonly environment?: string | undefined;
}

const findFormat = (name: string): string => extname(name).replace('.yml', '.yaml');

/** When the file `name` is deployed with the file `named`, whose content is `text`. Undefined if it never is. */
function describeNeighbour(named: string, text: string, name: string): Omit<Neighbour, 'path'> | undefined {
  if (/\.tf(?:\.json)?$/.test(named)) {
    if (isOverrideFile(name)) return isHidden(name) ? undefined : {};
    if (!/\.tfvars(?:\.json)?$/.test(name)) return undefined;
    // A file whose name is no stage may be passed with that of any environment.
    const stage = findStage(name);
    return isAutoLoaded(name) || !isStageName(stage) ? {} : { environment: stage };
  }
  const [own, other] = [findEnvironment(named), findEnvironment(name)];
  if (/AWS::|"Microsoft\./.test(text))
    return /^samconfig\.|param[^/]*\.json$/i.test(name) ? { environment: other.name } : undefined;
  // A Kubernetes, Compose or Serverless file for another environment is treated as a complete description, not as an
  // override. Reading both would only produce conflicts.
  if (/^(?:apiVersion|services?):|"apiVersion"/m.test(text)) return undefined;
  const isSameFormat = /^(?:application|\.env)\b/.test(named) || findFormat(named) === findFormat(name);
  const isCopy = classifyCopy(`/${named}`, () => true) !== undefined;
  if (name === named || isCopy || other.base !== own.base || !isSameFormat) return undefined;
  // The file of an environment is deployed on top of its base, but not with that of another environment.
  if (other.name === undefined) return own.name === undefined ? undefined : {};
  if (isShared(other.name)) return {};
  return own.name === undefined ? { environment: other.name } : undefined;
}

/**
 * Lists the files that can override the file at `path`. Symbolic links are skipped, because they can lead out of the
 * repository.
 */
export function listNeighbours(path: string): readonly Neighbour[] {
  try {
    const status = lstatSync(path);
    if (!status.isFile() || status.size > maxFileBytes) return [];
    const text = decodeText(readFileSync(path));
    if (isSpringFile(path, text)) return listSpringNeighbours(path).map((each) => ({ path: each }));
    return readdirSync(dirname(path), { withFileTypes: true })
      .filter((entry) => entry.isFile() && !nonConfigurationFiles.test(entry.name))
      .flatMap(({ name }) => {
        const neighbour = describeNeighbour(basename(path), text, name);
        return neighbour === undefined ? [] : { ...neighbour, path: join(dirname(path), name) };
      });
  } catch {
    // Reading the file itself reports why it cannot be read.
    return [];
  }
}

/** The paths of the neighbours that apply in the requested environment, or else in production. */
export function selectNeighbours(all: readonly Neighbour[], requested: readonly string[]): readonly string[] {
  const { active } = chooseEnvironment(
    all.flatMap(({ environment }) => environment ?? []),
    requested,
  );
  return all
    .filter(({ environment }) => environment === undefined || active.includes(environment))
    .map(({ path }) => path);
}
