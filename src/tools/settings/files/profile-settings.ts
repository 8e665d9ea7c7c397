import { dirname, isAbsolute, resolve } from 'node:path';
import { InputError } from '../../../errors/input-error.ts';
import { displayName } from '../../../files/profile-files.ts';
import { findRepository, isInRepository, resolveLinks } from '../../../files/repository.ts';
import { type ProfileRequest, type ProfileSources, readStatedInputs } from '../../../profile/index.ts';
import { isSelector, listFromPaths, looksLikeFile, readChain } from '../../../profile/layers.ts';
import { locationOf } from '../../../profile/provenance.ts';
import type { MetadataEntry } from '../../../profile/statements.ts';
import { isDatabaseUrl } from '../../connections/database-url.ts';
import { Cache } from '../cache.ts';
import { isStageName } from '../environments.ts';
import { findStatedBroker } from '../stated-broker.ts';
import { splitOperand } from './search.ts';
import { FileCache } from './settings-files.ts';
import { readSettingsSources, type SettingsSources, type SourceContext } from './settings-sources.ts';

const reject = (fromEntry: MetadataEntry, message: string): InputError =>
  new InputError([{ ...locationOf(fromEntry), message }]);

/** Removes deployment stages from the selector in `path#name`: `orders+prod` becomes `orders`. */
function removeStages(name = ''): string | undefined {
  const kept = name.split('+').filter((each) => each !== '' && !isStageName(each));
  return kept.length === 0 ? undefined : kept.join('+');
}

/** How many results are cached. Profiles without their own `from` share one for each pair of broker and store. */
const mostReadings = 16;

/** Reads the configuration of profiles in one revision: the files under their key `from`, together with those of `--from`. */
export class ProfileSettings {
  readonly #context: SourceContext;
  readonly #cwd: string;
  readonly #readings = new Cache<Promise<SettingsSources>>(mostReadings);
  readonly #confined = new Cache<{ readonly isConfined: boolean }>();

  /**
   * @param cwd the directory that profile names are relative to. For a baseline it differs from `context.cwd`, which
   * the names of configuration files are relative to.
   */
  constructor(context: Omit<SourceContext, 'cache'>, cwd = context.cwd) {
    this.#context = { ...context, cache: new FileCache() };
    this.#cwd = resolveLinks(resolve(cwd));
  }

  /**
   * Reads the settings that apply to the broker and store that the user states. A built-in `--preset` is ignored for
   * this, because its systems are only an example.
   */
  async read(
    operands: readonly string[],
    { preset = '', ...others }: ProfileRequest,
    sources: ProfileSources,
  ): Promise<SettingsSources> {
    const request = looksLikeFile(preset) ? { ...others, preset } : others;
    const paths = listFromPaths(readChain(request, sources));
    const own = this.#listOperands(paths, request.profile?.name ?? '');
    const stated = readStatedInputs(request, sources);
    const broker = findStatedBroker(stated);
    const store = (stated.get('inbox.store') ?? stated.get('effect.system'))?.written;
    const [key] = paths;
    const read = await this.#readings
      .get([own, operands, broker, store], async () => {
        const all = await readSettingsSources([...own, ...operands], { ...this.#context, store });
        return { ...all, reading: all.forBroker(broker) };
      })
      .catch((error: unknown) => {
        if (!(error instanceof InputError) || key === undefined) throw error;
        throw new InputError(
          error.faults.map(({ example: _command, ...fault }) => {
            const entry = paths.find((each) => isSelector(each) && fault.place.endsWith(each.text)) ?? key;
            return fault.position
              ? fault
              : { ...fault, ...locationOf(entry), message: `${fault.place}: ${fault.message}` };
          }),
        );
      });
    const { mismatch, layer } = read.reading;
    // The files may name only queues of another broker. That is no error if they supply other inputs, as when a
    // service's directory has its table and a queue to which it only publishes, unless `path#name` selects that queue.
    const isMistake = layer.size === 0 || paths.some((each) => !isSelector(each) && each.text.includes('#'));
    if (key !== undefined && mismatch !== undefined && isMistake) throw reject(key, mismatch);
    return read;
  }

  /**
   * Converts the `from` entries of a profile to operands of `--from`. An entry that is only a selector, such as
   * `#staging`, replaces any stage that the paths select, as in `infra#prod`.
   */
  #listOperands(entries: readonly MetadataEntry[], profile: string): readonly string[] {
    const [paths, selectors] = [entries.filter((entry) => !isSelector(entry)), entries.filter(isSelector)];
    const toOperand = (path: MetadataEntry, select?: (name: string | undefined) => string | undefined): string =>
      this.#toOperand(path, findRepository(profile, this.#cwd), select);
    const [[first], [selector]] = [paths, selectors];
    if (selector === undefined) return paths.map((path) => toOperand(path));
    if (first === undefined)
      throw reject(selector, 'selects an environment, but neither this profile nor one that it extends names a path');
    return [
      ...paths.map((path) => toOperand(path, removeStages)),
      ...selectors.map(({ text }) => toOperand(first, () => text.slice(1))),
    ];
  }

  /**
   * Converts a `from` entry to an operand of `--from`, and rejects one that leaves the repository. Anyone who can open
   * a pull request can write this path, and reports quote the files that it leads to.
   */
  #toOperand(
    fromEntry: MetadataEntry,
    root: string,
    select = (name: string | undefined): string | undefined => name,
  ): string {
    const { cache, cwd } = this.#context;
    const directory = dirname(resolve(this.#cwd, fromEntry.position?.file ?? '.'));
    if (isDatabaseUrl(fromEntry.text) || fromEntry.text === '-' || /\p{Cc}/u.test(fromEntry.text))
      throw reject(fromEntry, 'takes only paths. To read a database or standard input, use --from');
    const { path, name: written } = splitOperand(fromEntry.text, directory);
    const name = select(written);
    // With an absolute path, the baseline revision would read the files of the changed revision instead of its own.
    if (isAbsolute(path)) throw reject(fromEntry, 'must be relative to this file');
    const [target, start] = [resolve(directory, path), resolveLinks(cwd)];
    const shown = target === start ? '.' : displayName(target, start);
    const operand = shown === '-' || isDatabaseUrl(shown) ? `./${shown}` : shown;
    const selection = name === undefined ? operand : `${operand}#${name}`;
    const { path: searched } = splitOperand(selection, cwd);
    const isOwn = (file: string): boolean => isInRepository(resolveLinks(file), root);
    const { isConfined } = this.#confined.get([searched, root], () => ({
      isConfined: isOwn(resolve(cwd, searched)) && cache.listFiles(searched, cwd).every((file) => isOwn(file.path)),
    }));
    if (!isConfined || isDatabaseUrl(selection))
      throw reject(
        fromEntry,
        'leads outside the files of the repository. Use --from for such a path. If this is not a git repository, run the command from its top directory',
      );
    return selection;
  }
}
