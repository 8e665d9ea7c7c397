import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InputError } from '../../errors/input-error.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { inputAt, inputPaths, type Profile } from '../../model/inputs.ts';
import {
  headlineIds,
  isHeadlineId,
  findKnownFigure,
  listMetricIds,
  plan,
  ruleCatalogue,
  type RuleDescription,
  spellFigure,
} from '../../model/index.ts';
import { selectedSheetFor } from '../../model/explore.ts';
import { sections } from '../../profile/keys.ts';
import { findById, searchNames } from '../../profile/search.ts';
import { suggestId } from '../../profile/suggestions.ts';
import { findSystemNamed } from '../../profile/system-names.ts';
import type { SearchResult } from '../../report/explain/search.ts';
import { rejectFormerPath } from '../../profile/migration.ts';
import { command, type Flags, type Positionals } from '../command.ts';
import { costFlags, profileFlags, profilePositional, reportFlags, serviceFlags } from '../flags.ts';
import type { Io } from '../io.ts';
import { everyInput, noteIgnoredFlags } from '../profile/ignored-flags.ts';
import { loadProfileFromArguments, defaultProfileFile } from '../profile/profile-arguments.ts';
import { runReport } from '../report-steps.ts';
import { findShortName, readSourceKind, resolveKey, shortNames } from '../../profile/short-names.ts';
import { nameKey } from '../../profile/input-names.ts';

const inputFlags = { ...serviceFlags, ...profileFlags };
const outputFlags = reportFlags('explain');

const figurePositional = {
  FIGURE: {
    type: 'string',
    describe:
      'A headline figure (size, window, rows, cost), a metric id, an input, a rule id, or words to search for. Omit it to list all metrics.',
  },
} as const satisfies Positionals;

const fullFlag = {
  full: {
    type: 'boolean',
    group: 'Output',
    describe: 'Print every formula and input instead of the short calculation.',
  },
} as const satisfies Flags;

const lookupArguments = { ...figurePositional, ...outputFlags };
const planArguments = { ...lookupArguments, ...profilePositional, ...inputFlags };

/** `dedup-planner explain`: traces one value of a plan, or searches inputs and metrics by keyword. */
export const explain = command({
  positionals: { ...figurePositional, ...profilePositional },
  flags: { ...inputFlags, ...fullFlag, ...outputFlags },
  modes: [
    { name: 'a rule', isSelected: (args) => findRule(args) !== undefined, takes: lookupArguments, ignoresOthers: true },
    { name: 'a search', isSelected: isSearch, takes: lookupArguments, ignoresOthers: true },
    {
      name: 'the list of metrics',
      isSelected: ({ FIGURE }) => FIGURE === undefined,
      takes: planArguments,
      ignoresOthers: true,
    },
    { name: 'a metric or input', takes: { ...planArguments, ...fullFlag } },
  ],
  examples: [
    ['explain size --preset payments-ledger', 'Show how the size in the summary is computed'],
    ['explain inbox.bytes --preset payments-ledger', 'Show how the inbox size is computed'],
    ['explain --preset payments-ledger', 'List every metric with its value'],
    ["explain 'visibility timeout'", 'Search inputs and metrics; no profile is needed'],
    ['explain window.not-covered', 'Show the rule behind a finding'],
  ],
  run: (args, io) => {
    const id = args.FIGURE && spellFigure(args.FIGURE);
    const rule = findRule(args);
    if (rule !== undefined)
      return runReport({ document: 'rules', read: () => rule, compute: (shown) => shown }, args, io);
    if (id !== undefined && isSearch(args, io))
      return runReport({ document: 'search', read: () => id, compute: search }, args, io);
    return runReport(
      {
        document: 'explain',
        read: () => loadProfileFromArguments(args, io),
        compute: (profile) => {
          if (id !== undefined && !isShortName(id)) requireInProfile(id, profile);
          const planned = plan(profile, { trials: false });
          const subject = id && resolveKey(id, readSourceKind(profile));
          // The explanation of an input says itself whether that input is ignored.
          const unused = planned.unused.filter(({ input }) => input !== subject);
          noteIgnoredFlags([{ ...planned, unused }], io, subject === undefined ? everyInput : [subject]);
          return { plan: planned, id, full: args.full };
        },
      },
      args,
      io,
    );
  },
});

/** Matches the ids of cost metrics. This includes `price.*`, which exist only once `--cost` names a cloud service. */
const costFigure = /^(?:cost|provision|price|billing)\.\w+$/;

interface FigureArgument {
  readonly FIGURE: string | undefined;
}

const findRule = ({ FIGURE }: FigureArgument): RuleDescription | undefined =>
  ruleCatalogue.find(({ id }) => id === FIGURE?.toLowerCase());

const isShortName = (id: string): boolean => isHeadlineId(id) || findShortName(id) !== undefined;

const isKnownId = (id: string): boolean => inputAt(id) !== undefined || findKnownFigure(id) !== undefined;

/** Whether FIGURE is looked up instead of computed: it names no metric or input, or there is no profile to plan. */
function isSearch(args: FigureArgument, { cwd }: Io): boolean {
  if (args.FIGURE === undefined) return false;
  const id = spellFigure(args.FIGURE);
  const hasProfile =
    Object.entries(args).some(
      ([name, value]) => value !== undefined && (name === 'PROFILE' || (name in inputFlags && !(name in costFlags))),
    ) || existsSync(resolve(cwd, defaultProfileFile));
  return !costFigure.test(id) && !(hasProfile && (isShortName(id) || isKnownId(id)));
}

function search(query: string): SearchResult {
  rejectFormerPath('explain', query);
  if (/\.(?:ya?ml|json)$/i.test(query)) {
    const message = `"${query}" looks like a profile. Name the figure first, then the profile`;
    throw new InputError([
      { place: 'explain', message, example: `dedup-planner explain size ${quoteForShell(query)}` },
    ]);
  }
  // A query that looks like an id must match exactly, so that a mistyped id in a script is an error.
  const looksLikeId = query.includes('.') && !sections.has(query);
  const matches = looksLikeId ? findById(query) : searchNames(query);
  if (matches.length > 0) return { query, matches };
  const system = findSystemNamed(query);
  if (system !== undefined) return { query, matches: system.roles.flatMap((role) => findById(`${role}.system`)) };
  const suggestion = suggestId(query, [
    ...headlineIds,
    ...listMetricIds(),
    ...shortNames.map(({ name }) => name),
    ...inputPaths,
    ...ruleCatalogue.map(({ id }) => id),
  ]);
  throw new InputError([
    {
      place: 'explain',
      message: `no metric or input matches "${query}"`,
      expected: 'a metric id, a profile key, a rule id, or words to search for',
      example: 'dedup-planner explain backlog',
      ...(suggestion !== undefined && { suggestion: nameKey(suggestion) }),
    },
  ]);
}

function requireInProfile(id: string, profile: Profile): void {
  if (inputAt(id) !== undefined || selectedSheetFor(profile).figures.some((figure) => figure.id === id)) return;
  if (costFigure.test(id)) {
    const message = `${id} is not computed ${profile.pricing ? `for ${profile.pricing.service.id}` : 'without --cost'}`;
    const example = 'dedup-planner explain cost.monthly --preset payments-ledger --cost aws-rds';
    throw new InputError([{ place: 'explain', message, example }]);
  }
  throw new InputError([
    {
      place: 'explain',
      message: `${id} is not computed for the store of this profile`,
      expected: 'a profile with the matching --store or outbox.store',
      example: 'dedup-planner explain inbox.indexBytes --throughput 1000/s --store postgres',
    },
  ]);
}
