// Decides which `.tfvars` file sets each variable of a Terraform root module. A stage file is one that Terraform does
// not load automatically, such as `prod.tfvars`. It is taken to describe one environment.
import { entriesOf, folderOf, type SettingEntry, type TextDocument, traceUnresolved } from '../tree.ts';
import { markGuessedEnvironment } from '../variables/defaults.ts';
import { chooseEnvironment, serializeValue, findStage, markEnvironmentDependent } from '../environments.ts';
import { listRoots, type TerraformModule } from './terraform-modules.ts';

/** The `.tfvars` files among the documents, and the values that they give the variables of root modules. */
export class VariableFiles {
  readonly #modules: ReadonlyMap<string, TerraformModule>;
  /** The stage files, by the directory of the module that they belong to. */
  readonly #stageFiles = new Map<string, TextDocument[]>();
  /** For each `.tfvars` file, the directory of the module that it belongs to: the nearest at or above the file. */
  readonly #owners = new Map<string, string>();
  readonly #requested: readonly string[];

  /**
   * @param requested the names that the user selected, as in `infra#staging`, which can choose the environment
   * @param explicitFiles the files that the user named, as opposed to those that a directory search found
   */
  constructor(
    modules: ReadonlyMap<string, TerraformModule>,
    requested: readonly string[],
    explicitFiles: readonly string[],
  ) {
    this.#modules = modules;
    this.#requested = requested;
    const listModuleFolders = (candidates: readonly TerraformModule[]): readonly string[] =>
      candidates.flatMap(({ folder, documents }) =>
        documents.every(({ file }) => isVariableFile(file)) ? [] : folder,
      );
    const [moduleFolders, roots] = [listModuleFolders([...modules.values()]), listModuleFolders(listRoots(modules))];
    const files = [...modules.values()].flatMap(({ documents }) =>
      documents.filter(({ file }) => isVariableFile(file)),
    );
    for (const document of files) {
      const folder = folderOf(document.file);
      // Like -var-file, a named file applies wherever it is, if there is only one root module to pass it to.
      const ownerFolder =
        moduleFolders.filter((each) => folder.startsWith(each)).toSorted((a, b) => b.length - a.length)[0] ??
        (explicitFiles.includes(document.file) && roots.length === 1 ? roots[0] : undefined);
      if (ownerFolder !== undefined) this.#owners.set(document.file, ownerFolder);
      if (ownerFolder === undefined || (ownerFolder === folder && isAutoLoaded(document.file))) continue;
      this.#stageFiles.set(ownerFolder, [...(this.#stageFiles.get(ownerFolder) ?? []), document]);
    }
  }

  /** Whether a `.tfvars` file belongs to a module that declares the variable. */
  ownsVariable(file: string, name: string): boolean {
    const owner = this.#owners.get(file);
    return owner !== undefined && this.#modules.get(owner)?.blocks.has(`var.${name}`) === true;
  }

  /** The environments that have a stage file. */
  listEnvironments(): readonly string[] {
    return [...this.#stageFiles.values()].flat().map(({ file }) => findStage(file));
  }

  /** The stage files of the environments that do not apply. */
  listUnused(): readonly string[] {
    return [...this.#stageFiles.values()].flatMap((stageFiles) => {
      const usedStages = this.#chooseStages(stageFiles);
      return stageFiles.flatMap(({ file }) => (usedStages.includes(findStage(file)) ? [] : file));
    });
  }

  #chooseStages(stageFiles: readonly TextDocument[]): readonly string[] {
    const { active, possible } = chooseEnvironment(
      [...new Set(stageFiles.map(({ file }) => findStage(file)))],
      this.#requested,
    );
    return [...active, ...possible];
  }

  /** The assignment that applies to a variable of a root module, or else its default. */
  find(name: string, module: TerraformModule, defaultEntry: SettingEntry | undefined): SettingEntry | undefined {
    // Among the files that Terraform loads automatically, the last assignment applies.
    const autoLoadedFiles = module.documents.filter(({ file }) => isAutoLoaded(file)).toSorted(byPrecedence);
    const baseEntry = findLastAssignment(autoLoadedFiles, name) ?? defaultEntry;
    return this.#findStageAssignment(name, module.folder, baseEntry) ?? baseEntry;
  }

  /**
   * The assignment in the environment's stage file, which overrides `baseEntry`. If several environments are possible
   * and their values differ, the value is unresolved.
   */
  #findStageAssignment(name: string, folder: string, baseEntry: SettingEntry | undefined): SettingEntry | undefined {
    const stageFiles = this.#stageFiles.get(folder) ?? [];
    // Terraform is usually run with one of the stage files, so running without any is not among the candidates.
    const candidates = this.#chooseStages(stageFiles);
    const assignments = candidates.map(
      (stage) =>
        findLastAssignment(
          stageFiles.filter(({ file }) => findStage(file) === stage),
          name,
        ) ?? baseEntry,
    );
    const first = assignments.find((entry) => entry !== undefined);
    if (first === undefined) return undefined;
    if (
      assignments.every((entry) => entry === undefined || serializeValue(entry.value) === serializeValue(first.value))
    ) {
      const isSelected = chooseEnvironment(candidates, this.#requested).active.length > 0;
      // If the environment is only a guess, also record the value that would apply without its file.
      return isSelected || baseEntry === undefined || first === baseEntry
        ? first
        : { ...first, value: markGuessedEnvironment(first.value, baseEntry.value) };
    }
    const unresolvedValue = markEnvironmentDependent(candidates[0] ?? '', first.place, first.place);
    return {
      ...first,
      value: traceUnresolved(
        unresolvedValue,
        assignments.map((entry) => entry?.value),
      ),
    };
  }
}

/**
 * Whether a file is a `.tfvars` file. Examples, samples and templates are excluded, as their values are not deployed.
 */
const isVariableFile = (file: string): boolean =>
  /\.tfvars(?:\.json)?$/.test(file) && !/(?:example|sample|template)[^/]*$/i.test(file);

const findLastAssignment = (files: readonly TextDocument[], name: string): SettingEntry | undefined =>
  files.flatMap(({ node }) => entriesOf(node)).findLast(({ key }) => key === name);

/** Whether Terraform loads a variable file without `-var-file`. */
export const isAutoLoaded = (file: string): boolean =>
  /(?:^|\/)(?:terraform|[^/]*\.auto)\.tfvars(?:\.json)?$/.test(file);

/**
 * Sorts files by rising precedence: `terraform.tfvars` before `*.auto.tfvars`, and within each, HCL before JSON, then
 * by name. Terraform itself orders `*.auto.tfvars` and `*.auto.tfvars.json` files by name alone.
 */
const byPrecedence = (left: TextDocument, right: TextDocument): number => {
  const rank = ({ file }: TextDocument): string =>
    `${/\.auto\.tfvars/.test(file) ? 2 : 1}${file.endsWith('.json') ? 1 : 0}${file}`;
  return rank(left) < rank(right) ? -1 : 1;
};
