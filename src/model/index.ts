// The planner, for the other folders.
export { findInstance } from './cost/instances.ts';
export { findServiceFor } from './cost/services.ts';
export { commitRule } from './delivery/commits.ts';
export {
  chooseClaim,
  isRelayOutageUnknown,
  listRelayColumns,
  markedBy,
  outboxAsInbox,
  type RelayColumn,
  relayColumnNames,
  skipsClaimedRows,
  usesOutbox,
} from './delivery/relay.ts';
export { shortWindowCleanup } from './delivery/resends.ts';
export { designFamilies } from './designs/choices.ts';
export type { Coverage, Passage } from './designs/coverage.ts';
export type { Design } from './designs/design.ts';
export { designs, findDesign } from './designs/index.ts';
export { storeName } from './designs/key-table.ts';
export { readsKafka } from './designs/log-conditions.ts';
export { headlineFigures } from './evaluation/causes.ts';
export { derivedInputs } from './evaluation/derived.ts';
export { contextOf, evaluateProfile, type FigureReader } from './evaluation/evaluation.ts';
export { windowCurve, type WindowPoint } from './evaluation/horizons.ts';
export { inputNumber } from './evaluation/input-values.ts';
export { declarations, sheetFor } from './evaluation/sheet.ts';
export type { SheetFigure } from './formula/compile.ts';
export type { Bound, Figure, FigureDeclaration } from './formula/figure.ts';
export type { Constant } from './formula/store-constants.ts';
export { findCostFigure } from './plan/cost-estimate.ts';
export { listKnownFigures } from './plan/known-figures.ts';
export { plan } from './plan/plan.ts';
export { chooseDesigns } from './recommend/choice.ts';
export type {
  BudgetLevel,
  BudgetOutcome,
  BudgetVerdict,
  FilePlace,
  Fleet,
  FleetBudget,
  FleetFault,
  FleetFigure,
  FleetFinding,
  FleetRecommendation,
  FleetRow,
  FleetStatus,
  FleetTotals,
  Gate,
  Measured,
} from './results/check.ts';
export type { CostEstimate, CostLine, DesignResources, Growth, Resources } from './results/cost.ts';
export type { Condition, DesignPart } from './results/design.ts';
export type {
  FigureChange,
  InputChange,
  PlanDiff,
  PlanSnapshot,
  RecommendationCause,
  SnapshotFigure,
  SnapshotFinding,
  SnapshotRecommendation,
} from './results/diff.ts';
export type { Finding, Level } from './results/finding.ts';
export type {
  DelayCheck,
  DesignReview,
  DesignVerdict,
  Feasibility,
  FlipPoint,
  HorizonVerdict,
  Plan,
  QueueAlternative,
  Recommendation,
  Rejection,
  ShortWindow,
  WindowLimit,
} from './results/plan.ts';
export type { FigureRange, Uncertainty } from './results/uncertainty.ts';
export { rules, settingsRules } from './rules/index.ts';
export type { Found, Rule } from './rules/rule.ts';
export { schemaRules } from './rules/table-schema.ts';
export type { Fields, TableRole } from './schema/declared-table.ts';
export type { DeclaredTable, TableColumn, TableIndex, ValuePattern } from './schema/shape.ts';
export type { SqlType } from './schema/sql-types.ts';
export { capabilitiesOf, findCapabilities } from './stores/capabilities.ts';
export { storeNamed, storeNames, storeOf, stores } from './stores/index.ts';
export { contentLength, furtherColumns, keyColumns, listFurtherColumns, sumOf } from './stores/store-model.ts';
export { partitionLength, primaryKeyColumns } from './stores/table-layout.ts';
export { findWindowInput } from './tables/measured-window.ts';
export { rowSizeBasis } from './tables/row-size-basis.ts';
