import type { GenericSchema } from 'valibot';

/** The schemas that `schema` prints, by the command that prints the document. A run that prints text loads none. */
export const documentSchemas = {
  plan: async () => (await import('../../documents/plan.ts')).planSchema,
  explain: async () => (await import('../../documents/explain.ts')).explainSchema,
  solve: async () => (await import('../../documents/solve.ts')).solveSchema,
  sweep: async () => (await import('../../documents/sweep.ts')).sweepSchema,
  sensitivity: async () => (await import('../../documents/sweep.ts')).sensitivitySchema,
  measure: async () => (await import('../../tools/measure/document.ts')).measureSchema,
  check: async () => (await import('../../documents/check.ts')).checkSchema,
  diff: async () => (await import('../../documents/diff.ts')).diffSchema,
  changes: async () => (await import('../../documents/changes.ts')).changesSchema,
  observe: async () => (await import('../../tools/observe/document.ts')).observeSchema,
  settings: async () => (await import('../../tools/settings/document.ts')).settingsSchema,
  drill: async () => (await import('../../tools/drill/document.ts')).drillSchema,
  verify: async () => (await import('../../documents/verify.ts')).verifySchema,
  systems: async () => (await import('../../documents/catalogue.ts')).systemsSchema,
  presets: async () => (await import('../../documents/catalogue.ts')).presetsSchema,
  rules: async () => (await import('../../documents/catalogue.ts')).rulesSchema,
} as const satisfies Record<string, () => Promise<GenericSchema>>;
