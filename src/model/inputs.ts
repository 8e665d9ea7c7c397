// Inputs and profiles, without loading the planner.
export { constants } from './formula/constants.ts';
export { findAmbiguity, isLikelyRate, spellClearly } from './inputs/ambiguity.ts';
export { classifyEffect } from './inputs/effect.ts';
export {
  type ChoicePath,
  inputAt,
  type InputPath,
  inputPaths,
  inputs,
  isDuration,
  type QuantityPath,
  type SwitchPath,
  acceptsNone,
  printChoice,
  printCondition,
} from './inputs/index.ts';
export {
  type Applicability,
  type ChoiceInput,
  type Column,
  columnTypes,
  findChoice,
  type InputDeclaration,
  type QuantityInput,
  type QuantityListInput,
  type RecordListInput,
  type TextInput,
  spellChoice,
} from './inputs/input.ts';
export {
  type Evidence,
  type Excerpt,
  type FileHashes,
  type FilterValue,
  isBookkeeping,
  type MessageFilter,
  type QueueName,
  type RouteArgument,
  type RouteResource,
  type RouteStep,
  type Scope,
  type UnknownPart,
  type UnreadTrace,
} from './inputs/evidence.ts';
export { lacksCleanup, type Library, type LibraryTable } from './inputs/library.ts';
export {
  listPlaceholders,
  joinFirstWords,
  joinWords,
  lowerFirst,
  placeholder,
  sentenceCase,
} from './inputs/template.ts';
export { describeSetting, findNativeSetting } from './inputs/setting-names.ts';
export { billingModels, isDatabaseServer, type Service } from './inputs/prices.ts';
export {
  applies,
  canBeUnlimited,
  choice,
  readOptionalChoice,
  type DerivedInput,
  findConfigured,
  findOwningLibrary,
  flag,
  type InputValue,
  type Origin,
  precedenceOf,
  type Profile,
  quantity,
  type ItemSource,
  type ResolvedInput,
  type TableSection,
  titleOf,
  withValues,
  drainInput,
  type Growth,
  scaleToThroughput,
  hasOneWindow,
  isFromPreset,
  isFunction,
  isDefault,
  isDeployed,
  isOmitted,
  isExplicit,
  isFromSystem,
  isOpen,
  isStated,
  isUserEntered,
  isUnknown,
  isUnlimited,
  type IgnoredQueue,
} from './inputs/profile.ts';
export {
  type DefaultValue,
  findQuotedFact,
  type ClientCommit,
  type CommitRule,
  type Cost,
  type DedupWindow,
  describeEvidence,
  type Fact,
  type Grade,
  type HopCoverage,
  type Hops,
  type NamedSystem,
  type NamedSystems,
  namePartition,
  type SystemName,
  type MessageIds,
  type Substitutes,
  type NativeSetting,
  type Role,
  roles,
  hasTrait,
  isAssumption,
  systemTraits,
  type SystemRequirement,
  type Trait,
  type Owner,
  owners,
} from './inputs/system.ts';
export { levels } from './results/finding.ts';
export { isNamedLike, toSnakeCase } from './schema/column-names.ts';
export { listRecords, parseField, parseIndexParts, resolveTable } from './schema/declared-table.ts';
export {
  contentLength,
  countCharacters,
  findCleanupIndex,
  listKeyColumns,
  listSecondaryIndexes,
  listValueColumns,
  sumOf,
} from './schema/layout.ts';
export { columnDefaults, indexKinds, isUnique, valuePatterns } from './schema/shape.ts';
export { isVariable, parseSqlType, sqlTypeNames } from './schema/sql-types.ts';
export type { DesignId } from './inputs/design.ts';
export { isInputPath } from './inputs/ids.ts';
export { copyProfile } from './inputs/memoize.ts';
export { listMeanings, simplifyName, systemNames } from './inputs/names.ts';
export { createPriceSchema, type PriceSource } from './inputs/price-file.ts';
