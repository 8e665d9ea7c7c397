import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InputError } from '../../errors/input-error.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { inputAt, inputPaths, type Profile } from '../../model/inputs.ts';
import { headlineIds, isHeadlineId, listKnownFigures, plan, ruleCatalogue, spellFigure } from '../../model/index.ts';
import { selectedSheetFor } from '../../model/explore.ts';
import { sections } from '../../profile/keys.ts';
import { searchNames } from '../../profile/search.ts';
import { suggestId } from '../../profile/suggestions.ts';
import type { SearchResult } from '../../report/explain/search.ts';
import { rejectFormerPath } from '../../profile/migration.ts';
import { command } from '../command.ts';
import { profileFlags, profilePositional, reportFlags, serviceFlags } from '../flags.ts';
import { loadProfileFromArguments, defaultProfileFile } from '../profile/profile-arguments.ts';
import { runReport } from '../report-steps.ts';
import { findShortName, shortNames } from '../../profile/short-names.ts';
import { nameKey } from '../../profile/input-names.ts';

const inputFlags = { ...serviceFlags, ...profileFlags };

/** `dedup-planner explain`: traces one value of a plan, or searches inputs and metrics by keyword. */
export const explain = command({
  positionals: {
    FIGURE: {
      type: 'string',
      describe:
        'A headline figure (size, window, rows, cost), a metric id, an input, a rule id, or words to search for. Omit it to list all metrics.',
    },
    ...profilePositional,
  },
  flags: {
    ...inputFlags,
    full: {
      type: 'boolean',
      group: 'Output',
      describe: 'Print every formula and input instead of the short calculation.',
    },
    ...reportFlags('explain'),
  },
  examples: [
    ['explain size --preset payments-ledger', 'Show how the size in the summary is computed'],
    ['explain inbox.bytes --preset payments-ledger', 'Show how the inbox size is computed'],
    ['explain --preset payments-ledger', 'List every metric with its value'],
    ["explain 'visibility timeout'", 'Search inputs and metrics; no profile is needed'],
    ['explain window.not-covered', 'Show the rule behind a finding'],
  ],
  run: (args, io) => {
    const id = args.FIGURE && spellFigure(args.FIGURE);
    const rule = ruleCatalogue.find((candidate) => candidate.id === id?.toLowerCase());
    if (rule !== undefined)
      return runReport({ document: 'rules', read: () => rule, compute: (shown) => shown }, args, io);
    const hasProfile =
      Object.entries(args).some(
        ([name, value]) =>
          value !== undefined && (name === 'PROFILE' || (name in inputFlags && name !== 'cost' && name !== 'prices')),
      ) || existsSync(resolve(io.cwd, defaultProfileFile));
    // Short names, such as `size` or `throughput`, are explained only if there is a profile to plan. Otherwise they are
    // words to search for.
    const isShortName = hasProfile && id !== undefined && (isHeadlineId(id) || findShortName(id) !== undefined);
    if (
      id !== undefined &&
      !isShortName &&
      inputAt(id) === undefined &&
      !listKnownFigures().has(id) &&
      !costFigure.test(id)
    ) {
      return runReport({ document: 'search', read: () => id, compute: search }, args, io);
    }
    return runReport(
      {
        document: 'explain',
        read: () => loadProfileFromArguments(args, io),
        compute: (profile) => {
          if (id !== undefined && !isShortName) requireInProfile(id, profile);
          return { plan: plan(profile), id, full: args.full };
        },
      },
      args,
      io,
    );
  },
});

/** Matches the ids of cost metrics. This includes `price.*`, which exist only once `--cost` names a cloud service. */
const costFigure = /^(?:cost|provision|price|billing)\.\w+$/;

function search(query: string): SearchResult {
  rejectFormerPath('explain', query);
  if (/\.(?:ya?ml|json)$/i.test(query)) {
    const message = `"${query}" looks like a profile. Name the figure first, then the profile`;
    throw new InputError([
      { place: 'explain', message, example: `dedup-planner explain size ${quoteForShell(query)}` },
    ]);
  }
  // A query that looks like an id is not searched for, so that a mistyped id in a script is an error.
  const looksLikeId = query.includes('.') && !sections.has(query);
  const matches = looksLikeId ? [] : searchNames(query);
  if (matches.length > 0) return { query, matches };
  const suggestion = suggestId(query, [
    ...headlineIds,
    ...listKnownFigures().keys(),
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
