// Orders the documents of an application as Spring Boot's ConfigDataEnvironment does. It loads the files in two passes:
// first those that need no profile, which may choose the profiles, and then the rest. In this file, "profile" always
// means a Spring profile.
import { markEnvironmentDependent } from '../environments.ts';
import type { UnreadSetting } from '../section.ts';
import { maxNestingDepth, normalizeSettingName, textOf } from '../tree.ts';
import type { Application } from './spring-applications.ts';
import type { Import, Location, SpringDocument } from './spring-files.ts';
import { findCondition, listConditionProfiles, matchCondition, type Profiles } from './spring-profiles.ts';
import { createDoubt, type Doubt, type Property, type PropertySource, reportProperty } from './spring-properties.ts';

/** A document with what it imports. Both lists are ordered from the highest precedence to the lowest. */
interface Contributor {
  readonly document?: SpringDocument;
  /** For the root of a group of standard locations, which has no document. */
  readonly locations?: readonly Location[];
  readonly doubt?: Doubt | undefined;
  /** The file is the variant of a location for a profile, and still has the position of its import. */
  isVariant?: boolean;
  firstPass: readonly Contributor[];
  secondPass: readonly Contributor[];
}

/** True or false if it is known whether a document applies. */
type Activation = boolean | Doubt;

const platformDoubt = createDoubt('on one cloud platform. Pass the manifest that deploys the application');
const conditionDoubt = createDoubt('under a profile expression that could not be evaluated');

const doubtProfile =
  (profile: string): Doubt =>
  (cause, place) =>
    markEnvironmentDependent(profile, cause, place);

export class ConfigData {
  readonly #application: Application;
  readonly #platform: string | undefined;
  readonly #roots: readonly Contributor[];
  /** Spring loads a file once, at its first import. `doubt` is set until an import is certain. */
  readonly #loaded = new Map<SpringDocument, { readonly importer: Contributor; readonly doubt: Doubt | undefined }>();
  readonly #unread = new Map<Property, UnreadSetting>();
  #profiles: Profiles | undefined;

  /** Runs the first pass. `platform` is undefined if it is unknown where the application runs. */
  constructor(application: Application, platform: string | undefined) {
    this.#application = application;
    this.#platform = platform;
    this.#roots = [application.external, application.packaged].map((locations) => ({
      locations,
      firstPass: [],
      secondPass: [],
    }));
    for (const root of this.#roots) this.#runFirstPass(root, 0);
  }

  /** Runs the second pass. */
  activate(profiles: Profiles): this {
    this.#profiles = profiles;
    for (const root of this.#roots) this.#runSecondPass(root, 0);
    return this;
  }

  /** The documents that apply or may apply, from the lowest precedence to the highest. */
  listSources(): readonly PropertySource[] {
    const sources: PropertySource[] = [];
    const visit = (contributor: Contributor): void => {
      const activation = this.#findActivation(contributor);
      if (activation === false) return;
      const { document, firstPass, secondPass } = contributor;
      if (document !== undefined)
        sources.push({ properties: document.properties, doubt: activation === true ? undefined : activation });
      for (const child of [...secondPass, ...firstPass].toReversed()) visit(child);
    };
    for (const root of this.#roots.toReversed()) visit(root);
    return sources;
  }

  /** The imports that could not be followed. */
  listUnread(): readonly UnreadSetting[] {
    return [...this.#unread.values()];
  }

  #runFirstPass(contributor: Contributor, depth: number): void {
    contributor.firstPass = this.#loadImports(contributor, depth);
    for (const child of contributor.firstPass) this.#runFirstPass(child, depth + 1);
  }

  #runSecondPass(contributor: Contributor, depth: number): void {
    for (const child of contributor.firstPass) this.#runSecondPass(child, depth + 1);
    const loaded = this.#loadImports(contributor, depth);
    // Spring lifts the variants of imported files by one level, so `kafka-prod.yml` overrides `application-prod.yml`.
    const lifted = contributor.firstPass.flatMap((child) => {
      const variants = child.secondPass.filter(({ isVariant }) => isVariant);
      child.secondPass = child.secondPass.filter(({ isVariant }) => !isVariant);
      return variants;
    });
    for (const each of lifted) each.isVariant = false;
    contributor.secondPass = [...lifted, ...loaded];
    for (const child of loaded) this.#runSecondPass(child, depth + 1);
  }

  #loadImports(contributor: Contributor, depth: number): readonly Contributor[] {
    const activation = this.#findActivation(contributor);
    if (activation === false) return [];
    const doubt = activation === true ? undefined : activation;
    const { files, classPath } = this.#application;
    const { document, locations = [] } = contributor;
    const groups =
      document === undefined
        ? [locations]
        : files.listImports(document, classPath).map((each) => this.#follow(each, depth));
    return groups.toReversed().flatMap((group) => this.#loadGroup(group, contributor, doubt));
  }

  #follow({ property, location, canBeAbsent }: Import, depth: number): readonly Location[] {
    const isFollowed = location !== undefined && depth < maxNestingDepth;
    if (!isFollowed || (canBeAbsent !== true && this.#application.files.list(location).length === 0)) {
      const reason = 'it imports a file or server that was not read, which can override any setting';
      this.#unread.set(property, reportProperty(property, reason));
    }
    return isFollowed ? [location] : [];
  }

  /** Within a group, a later profile wins, then a later location. Any profile wins over the plain files. */
  #loadGroup(
    locations: readonly Location[],
    importer: Contributor,
    inherited: Doubt | undefined,
  ): readonly Contributor[] {
    const { files } = this.#application;
    const ranks = this.#profiles?.ranks;
    const variants = locations
      .flatMap((location) =>
        files.listProfiles(location).flatMap((profile) => {
          const rank = ranks?.get(profile);
          return rank === undefined ? [] : { location, profile, rank };
        }),
      )
      .toSorted((left, right) => left.rank - right.rank);
    const found = [
      ...locations.flatMap((location) => files.list(location).map((document) => ({ document, doubt: inherited }))),
      ...variants.flatMap(({ location, profile }) => {
        const doubt = this.#profiles?.possible.has(profile) === true ? doubtProfile(profile) : inherited;
        return files.list(location, profile).map((document) => ({ document, doubt, isVariant: true }));
      }),
    ];
    return found.toReversed().flatMap((each): Contributor[] => {
      const first = this.#loaded.get(each.document);
      if (first !== undefined && (first.doubt === undefined || first.importer === importer)) return [];
      this.#loaded.set(each.document, { importer, doubt: each.doubt });
      // The first import may not happen, so the document may be at either position.
      const imports = first && each.document.find('spring.config.import');
      if (imports === undefined) return [{ ...each, doubt: first?.doubt ?? each.doubt, firstPass: [], secondPass: [] }];
      this.#unread.set(imports, reportProperty(imports, 'its precedence depends on the profile or cloud platform'));
      return [];
    });
  }

  #findActivation({ document, doubt }: Contributor): Activation {
    if (document === undefined) return true;
    const activations = [doubt ?? true, this.#matchPlatform(document), this.#matchProfiles(document)];
    return !activations.includes(false) && (activations.find((each) => each !== true) ?? true);
  }

  #matchPlatform({ find }: SpringDocument): Activation {
    const property = find('spring.config.activate.on-cloud-platform');
    if (property === undefined) return true;
    const platform = textOf(property.value);
    if (this.#platform === undefined || platform === undefined || platform.includes('$')) return platformDoubt;
    return normalizeSettingName(platform) === normalizeSettingName(this.#platform);
  }

  #matchProfiles(document: SpringDocument): Activation {
    const [condition, profiles] = [findCondition(document), this.#profiles];
    if (condition === undefined || profiles === undefined) return condition === undefined;
    const matches = matchCondition(condition, profiles);
    if (matches !== undefined) return matches;
    const profile = listConditionProfiles(condition).find((name) => profiles.possible.has(name));
    return profile === undefined ? conditionDoubt : doubtProfile(profile);
  }
}
