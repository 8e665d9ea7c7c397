// The planner, for the other folders.
export { declareDemand, defaultHeadroom } from './capacity/demand-figures.ts';
export { declareStoreLoad } from './capacity/load-figures.ts';
export { findTargetUtilization, holdsEffect } from './capacity/load.ts';
export { statesDatabase } from './capacity/machines.ts';
export { declareBill } from './cost/billing-figures.ts';
export { findStatedNode, sharesCache } from './cost/shared-cache.ts';
export { buildCatalog } from './cost/catalog.ts';
export { excludesStore, findProductService, findServiceFor, selectService } from './cost/services.ts';
export {
  findEffectSystem,
  deniesProviderKey,
  findLaterCall,
  hasSecondEffect,
  isCall,
  keysLaterCall,
  nameEffect,
  writesAfterCall,
} from './delivery/effects.ts';
export { commitRule } from './delivery/commits.ts';
export {
  describeJointLimit,
  type DuplicateCause,
  findDelay,
  inputDelays,
  listCountedDelays,
  listDelayInputs,
  nameBriefly,
  resendDelays,
} from './delivery/delays.ts';
export { chooseClaim, markedBy, skipsClaimedRows, publishesOnly, usesOutbox } from './delivery/relay.ts';
export {
  type AssumedDelay,
  findAssumedDelay,
  findOldestRecord,
  replaysWithoutEnd,
} from './delivery/oldest-messages.ts';
export { redeliversWithoutEnd } from './delivery/redelivery.ts';
export {
  isCandidate,
  listDesignsNamed,
  nameChoice,
  nameDesign,
  nameWithParts,
  omitOutbox,
  outboxSuffix,
} from './designs/choices.ts';
export type { Coverage, Passage } from './designs/coverage.ts';
export { acknowledgesFirst, isQueue } from './delivery/deliveries.ts';
export { describeKeyPeriods, lacksKeyRetention } from './designs/provider-key.ts';
export { adviseKey, usesStableSourceId } from './designs/dedup-key.ts';
export { countBatch, listDesignNames, listSetup } from './designs/setup.ts';
export { canLoseKeysInFailover } from './stores/product.ts';
export { repeatsLaterCall } from './designs/second-effect.ts';
export { describeUpsert, limitsResends } from './designs/warehouse.ts';
export { designFigure, designMetrics, listTerms } from './designs/design-figures.ts';
export {
  dropsKeyPartitions,
  type Design,
  findKeyTable,
  hasPartitionedInbox,
  hasSeparateKeys,
  hasTable,
  haveSameTables,
  ignoresDuplicates,
  listConsumerOutbox,
  recognizesNewEvents,
  listConsumerTables,
  listOwnTables,
  listTables,
  nameAlternative,
  reliesOnWindow,
  scriptsOffsets,
  sharesTransaction,
  usesWindow,
} from './designs/design.ts';
export { allDesigns, allTables, designOf, designs, hasDedupTable } from './designs/index.ts';
export { findKeyPlace, keepsKeysInOwnRows, keysInsertedRow, lacksRowRetention } from './designs/key-place.ts';
export { isReadByEngine, findOffsetsObjection, readsKafka } from './designs/log-conditions.ts';
export { derivedInputs } from './evaluation/derived.ts';
export { contextOf, evaluateProfile, type FigureReader } from './evaluation/evaluation.ts';
export { inputNumber } from './evaluation/input-values.ts';
export { commonFigures } from './evaluation/common-figures.ts';
export { sheetFor } from './evaluation/sheet.ts';
export { isOfSelectedDesign } from './results/headline.ts';
export { compileSheet, type SheetFigure } from './formula/compile.ts';
export type { Bound, Declarations, Figure, FigureDeclaration } from './formula/figure.ts';
export { evaluateTerm, listOperands, type Operand, simplify, type Term } from './formula/simplify.ts';
export { readSyntax } from './formula/syntax.ts';
export type { Constant } from './formula/store-constants.ts';
export { type Problem, type Trial, tryChange } from './diagnosis/change.ts';
export { listAcceptEntries } from './rules/accept-entries.ts';
export { findUnselectedTable } from './plan/unselected-table.ts';
export {
  measureResults,
  readResults,
  summarize,
  summarizeDesign,
  summarizeFigures,
  summarizeFindings,
} from './plan/summary.ts';
export {
  headlineDeclarations,
  keepsExpired,
  measureConsumerOutbox,
  measureHeadline,
  measureTables,
  readHeadline,
} from './plan/headline.ts';
export {
  type Headline,
  type HeadlineFigure,
  type HeadlineFigures,
  type HeadlineId,
  headlineIds,
  isHeadlineId,
  spellFigure,
} from './results/headline.ts';
export { compareDesigns, type DesignComparison, keepsOwnDesign, switchesDesign } from './plan/comparison.ts';
export {
  estimateRowBill,
  type ComparedDesign,
  isPartitioned,
  measureWith,
  needsEventTime,
} from './plan/compared-design.ts';
export { findBaseBill, findResources, measureDesign, toFigure } from './plan/design-headline.ts';
export {
  type Expenses,
  isCheaper,
  isPerShard,
  type LoadMeasure,
  needsFarLess,
  needsLess,
  readExpense,
} from './plan/expense.ts';
export { clearBillSaving, type Measure } from './recommend/clear-saving.ts';
export { listOffers, type Offer } from './plan/offers.ts';
export { findShorterMerge, type LargeSaving, listLargeSavings, measureOrderedIds } from './plan/large-saving.ts';
export { findRival, measureUsualRival, listRivals } from './plan/rival.ts';
export { type PricedQuestion, findQuestion, hasGuessedWindow, type OpenFact, type Question } from './plan/question.ts';
export { listInstructions } from './plan/recommendation.ts';
export { insertsRow } from './designs/unique-row.ts';
export { listCode, tracksProgress } from './designs/code.ts';
export { type DecidingRate, findDecidingRate } from './plan/deciding-rate.ts';
export { suggestValues } from './plan/suggestion.ts';
export { isSimpler } from './designs/simplicity.ts';
export { provenCommits } from './capacity/load-checks.ts';
export { once } from './evaluation/once.ts';
export { type Assumption, isDecisive, weighAssumptions, weighProblem } from './plan/assumptions.ts';
export { findCostFigure } from './plan/cost-estimate.ts';
export { findKnownFigure, listKnownFigures, listMetricIds, listPublicIds } from './plan/known-figures.ts';
export { plan, planBriefly, planCorrected, type PlanOptions, planToBuild, unprinted } from './plan/plan.ts';
export { withDeclaredDefaults, withUsedDefaults } from './plan/used-inputs.ts';
export { assessDesignIn, assessProtection, guaranteeWords, summarizeProtection } from './plan/protection.ts';
export { toValues } from './capacity/cure.ts';
export { roundCapacity } from './capacity/usual-values.ts';
export { fullBatchesId } from './verdict/batches.ts';
export { lateDuplicateRules } from './verdict/delays.ts';
export { unsuitableRules } from './verdict/requirements.ts';
export { findRequirements, listMainLimits, listOpenLimits } from './verdict/limits.ts';
export { listObjections, rateRequirement, withFindings } from './verdict/verdict.ts';
export type { Requirement, Verdict } from './results/verdict.ts';
export { listUnitScale } from './recommend/scale.ts';
export { allowsPartitions, chooseInterval } from './recommend/time-partitions.ts';
export { describeBatch, describeShards } from './recommend/parameters.ts';
export { configure } from './recommend/decision.ts';
export { restate } from './recommend/restate.ts';
export { findWindowDesign } from './rules/scope.ts';
export { guarantees, losesWritesInFailover } from './recommend/guarantee.ts';
export { describeTableConditions, isKept } from './recommend/review.ts';
export type * from './results/bill.ts';
export type * from './results/named-design.ts';
export type * from './results/summary.ts';
export type * from './results/check.ts';
export type * from './results/cost.ts';
export { resourceNames } from './results/cost.ts';
export type * from './results/design.ts';
export type * from './results/diff.ts';
export type * from './results/finding.ts';
export type * from './results/plan.ts';
export type * from './results/resources.ts';
export type * from './results/protection.ts';
export type * from './results/uncertainty.ts';
export {
  findRisk,
  isBaselineRule,
  isHarmlessNote,
  isOfRule,
  isRegression,
  ruleCatalogue,
  type RuleDescription,
  summarizeRule,
} from './rules/catalogue.ts';
export { rules, settingsRules } from './rules/index.ts';
export { createRuleContext, type RuleResult, runRule, type SettingsRule } from './rules/rule.ts';
export { schemaRules } from './rules/table-schema.ts';
export type { Fields } from './schema/declared-table.ts';
export type { Layout, LayoutColumn, LayoutIndex } from './schema/layout.ts';
export type { DeclaredTable, TableColumn, TableIndex, ValuePattern } from './schema/shape.ts';
export type { SqlType } from './schema/sql-types.ts';
export {
  databaseOf,
  findEngine,
  findStore,
  growsByItself,
  modelledStores,
  storeName,
  storeNames,
  storeOf,
  unnamedStore,
  writeJoinsCompletion,
  keysAreSeparate,
  writesByScript,
} from './stores/index.ts';
export { findClusteredIndex } from './stores/mysql-layout.ts';
export { mysql } from './stores/mysql.ts';
export { findUniqueIndex, laidOut } from './stores/postgres-layout.ts';
export { postgres } from './stores/postgres.ts';
export { isOutbox, media, type Store, type TableRole } from './stores/store.ts';
export { expiringTable, findStatedLayout, partitionedTable, plainTable, statedInbox } from './tables/inbox.ts';
export {
  type CallRetries,
  consumerOutboxTable,
  publishesThroughLibrary,
  relayBatch,
  scheduleCalls,
} from './tables/consumer-outbox.ts';
export { countPartitionsAhead, intervalInput } from './tables/time-partitions.ts';
export { countShards } from './tables/load-settings.ts';
export { findWindowInput, showsCleanup } from './tables/measured-window.ts';
export { metricOf } from './tables/metric-ids.ts';
export { outboxCache, outboxTable } from './tables/outbox.ts';
export { offsetsTable, sequenceDigits } from './tables/offsets.ts';
export { declareThroughput } from './tables/overhead.ts';
export { uniqueColumns } from './tables/retention-limits.ts';
export { rowSizeBasis, shapePaths } from './tables/row-size-basis.ts';
export { declareTable, listTableFormulas, resolveName } from './tables/scope.ts';
export { findResendWindow } from './delivery/resends.ts';
export { assumeDelay, dedupTable } from './tables/dedup-table.ts';
export { comparisonFigures, statedSizeFigures, tableFigures } from './tables/table-figures.ts';
export {
  cleanupOf,
  sectionOf,
  commitsWithEffect,
  placeTable,
  type RoleSteps,
  type Step,
  type TableContext,
  type TableSpec,
} from './tables/table.ts';
export type { Correction, Cure } from './results/cure.ts';
export { pinWindows } from './evaluation/pinned-windows.ts';
export {
  adviseRendering,
  describeUnread,
  sanitize,
  type UnreadConsequence,
  unreadRule,
} from './rules/unread-settings.ts';
export { isUncleaned, keepsKeysForever } from './tables/uncleaned.ts';
export { findDeclaredTable, findPayload } from './schema/declared-table.ts';
export { needsConsumer } from './recommend/producer.ts';
export { hasAgeColumn, hasAgeIndex, hasLibraryLayout, isSameName } from './schema/library-table.ts';
export { knowsOnlyTimeout, missesOnlyTimeouts } from './delivery/unknown-delays.ts';
export { listCoveredDelays } from './plan/covered.ts';
export { growingCounts } from './recommend/preset-counts.ts';
export { followsWindow, shareWindow } from './tables/shared-window.ts';
export { lacksDeadLetters, deliversOnce } from './delivery/loss.ts';
export { idempotentProducer } from './designs/producing-side.ts';
