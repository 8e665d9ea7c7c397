import { plan } from './plan.ts';
import type { Command } from '../command.ts';
import type { ExitCode } from '../verdict.ts';

/** The headings of the command list, in order. */
export const commandGroups = ['Main commands', 'Collect inputs', 'Explore and test', 'Reference'] as const;

/** A command's entry in the top-level help. Its flags and implementation are imported on demand by `load`. */
export interface CommandEntry {
  /** The usage line: the command name and its positional arguments. */
  readonly line: string;
  readonly group: (typeof commandGroups)[number];
  /** At most 64 characters, to fit on one line. */
  readonly summary: string;
  /** Help texts for the exit codes that are specific to this command, or that have a more specific meaning for it. */
  readonly exitCodes?: Readonly<Partial<Record<ExitCode, string>>>;
  readonly load: () => Promise<Command>;
}

/** All commands. Within each group, the help lists them in this order. */
export const commands = {
  plan: {
    line: 'plan [PROFILE]',
    group: 'Main commands',
    summary: 'Recommend and size a dedup design for a workload',
    exitCodes: { 1: 'A budget failed, or a finding reached the --fail-on level' },
    // Imported statically, because `plan` is the most common command and this saves loading another file.
    load: async () => plan,
  },
  presets: {
    line: 'presets [show] [NAME]',
    group: 'Main commands',
    summary: "List the built-in or a team's presets, or print one",
    load: async () => (await import('./presets.ts')).presets,
  },
  explain: {
    line: 'explain [FIGURE] [PROFILE]',
    group: 'Main commands',
    summary: 'Show how a metric is computed, or search inputs and metrics',
    load: async () => (await import('./explain.ts')).explain,
  },
  observe: {
    line: 'observe [LOG..]',
    group: 'Main commands',
    summary: 'Measure the duplicate rate and delay in an event log',
    exitCodes: {
      1: 'A finding reached the --fail-on level',
      3: 'A driver is missing, the query failed, or the output could not be written',
      130: 'Cancelled by a signal',
    },
    load: async () => (await import('./observe/observe.ts')).observe,
  },
  check: {
    line: 'check [PROFILE..]',
    group: 'Main commands',
    summary: 'Fail a CI job on an unsafe, over-budget or less safe profile',
    exitCodes: { 1: 'A profile is unsafe, over budget or less safe than its baseline' },
    load: async () => (await import('./check/check.ts')).check,
  },
  ddl: {
    line: 'ddl [PROFILE]',
    group: 'Main commands',
    summary: 'Print the schema and statements of a design',
    load: async () => (await import('./ddl/ddl.ts')).ddl,
  },
  init: {
    line: 'init [FILE]',
    group: 'Collect inputs',
    summary: 'Answer a few questions to get a profile and its plan',
    exitCodes: { 130: 'Cancelled; no profile was written' },
    load: async () => (await import('./init/init.ts')).init,
  },
  settings: {
    line: 'settings [PATH..]',
    group: 'Collect inputs',
    summary: 'Lint broker and client settings, and import tables',
    exitCodes: { 1: 'A finding reached the --fail-on level' },
    load: async () => (await import('./settings.ts')).settings,
  },
  measure: {
    line: 'measure [PROFILE]',
    group: 'Collect inputs',
    summary: 'Measure bytes per row in a database',
    exitCodes: {
      3: 'A driver is missing, the database is unusable, cleanup failed, or the output could not be written',
      130: 'Cancelled by a signal',
    },
    load: async () => (await import('./measure.ts')).measure,
  },
  solve: {
    line: 'solve [INPUT] [PROFILE]',
    group: 'Explore and test',
    summary: 'Find the values of an input that satisfy a condition',
    exitCodes: { 1: 'No value satisfies the condition' },
    load: async () => (await import('./solve.ts')).solve,
  },
  sweep: {
    line: 'sweep [PROFILE]',
    group: 'Explore and test',
    summary: 'Tabulate or chart metrics while one or two inputs vary',
    load: async () => (await import('./sweep/sweep.ts')).sweep,
  },
  sensitivity: {
    line: 'sensitivity [PROFILE]',
    group: 'Explore and test',
    summary: 'Rank uncertain inputs by their effect on the results',
    load: async () => (await import('./sensitivity.ts')).sensitivity,
  },
  diff: {
    line: 'diff [BASE] [HEAD]',
    group: 'Explore and test',
    summary: 'Compare two profiles, saved plans or directories',
    load: async () => (await import('./diff/diff.ts')).diff,
  },
  drill: {
    line: 'drill [PROFILE]',
    group: 'Explore and test',
    summary: 'Crash test consumers and count duplicate and lost messages',
    exitCodes: {
      1: 'A message was lost or applied twice',
      3: 'A driver is missing, the broker or database is unusable, or the output could not be written',
      130: 'Cancelled by a signal',
    },
    load: async () => (await import('./drill/drill.ts')).drill,
  },
  verify: {
    line: 'verify',
    group: 'Reference',
    summary: 'Check the model against published reference cases',
    exitCodes: { 1: 'A reference case failed' },
    load: async () => (await import('./verify.ts')).verify,
  },
  systems: {
    line: 'systems [show] [NAME]',
    group: 'Reference',
    summary: 'List supported systems, or show the facts about one',
    load: async () => (await import('./systems.ts')).systems,
  },
  rules: {
    line: 'rules [show] [ID]',
    group: 'Reference',
    summary: 'List the rules that produce findings, or show one',
    load: async () => (await import('./rules.ts')).rules,
  },
  formulas: {
    line: 'formulas',
    group: 'Reference',
    summary: 'Print every formula as Markdown',
    load: async () => (await import('./formulas.ts')).formulas,
  },
  schema: {
    line: 'schema [DOCUMENT]',
    group: 'Reference',
    summary: 'Print the JSON Schema of a profile or of JSON output',
    load: async () => (await import('./schema.ts')).schema,
  },
  completion: {
    line: 'completion [SHELL]',
    group: 'Reference',
    summary: 'Print a completion script for bash, zsh or fish',
    load: async () => (await import('./completion.ts')).completion,
  },
} as const satisfies Record<string, CommandEntry>;

export type CommandName = keyof typeof commands;
