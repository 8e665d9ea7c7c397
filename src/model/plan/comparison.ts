import { publishesOnly } from '../delivery/relay.ts';
import { type Design, findKeyTable, hasTable, usesWindow } from '../designs/design.ts';
import { designOf, hasShortWindow } from '../designs/index.ts';
import { evaluateProfile } from '../evaluation/evaluation.ts';
import { haveSameTables, listBaselines, listOwnTables } from '../recommend/alternative.ts';
import { batchInput } from '../recommend/scale.ts';
import type { Headline, Miss } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import { createRuleContext, type RuleContext } from '../rules/rule.ts';
import { measureDesign } from './design-headline.ts';
import { listMisses } from './misses.ts';
import { planCorrected } from './plan.ts';

/** One row of the comparison. */
export interface ComparedDesign {
  readonly design: Design;
  /** The plan that sizes it: as stated, or with the fixes. */
  readonly plan: Plan;
  /** Short enough for a table, and without the window. */
  readonly name: string;
  readonly figures: Headline;
  readonly misses: readonly Miss[];
  readonly isRecommended: boolean;
  /** Whether the user stated this design. */
  readonly isOwn: boolean;
}

function nameRow(design: Design, figures: Headline): string {
  if (hasTable(design, 'offsets') && findKeyTable(design) === undefined)
    return design.components === undefined ? `${design.name} alone` : `offsets + ${design.components[0]?.name}`;
  if (listOwnTables(design).length > 0 || design.hasUniqueRow) return figures.design;
  return hasShortWindow(design) ? 'state store' : (design.briefName ?? design.name);
}

function measureRow(plan: Plan, context: RuleContext, design: Design): ComparedDesign {
  const figures = measureDesign(plan, design);
  const misses = listMisses(plan, context, design);
  return { design, plan, name: nameRow(design, figures), figures, misses, isRecommended: false, isOwn: false };
}

/** A smaller change of a size or a price is not worth a row. */
const differs = (one = 0, other = 0): boolean => Math.abs(one - other) > Math.max(0.01, 0.1 * Math.max(one, other));

/** Whether a fix leaves the figures of a design as they were. */
function isUnchanged(one: ComparedDesign, other: ComparedDesign): boolean {
  if (one.figures.window?.value !== other.figures.window?.value) return false;
  // A batch that the planner tried against the problem was never stated.
  const findBatch = ({ plan }: ComparedDesign): unknown =>
    plan.decisions.find(({ input }) => input === batchInput)?.value;
  if (one.figures.rows?.value === other.figures.rows?.value && findBatch(one) !== findBatch(other)) return true;
  return (['size', 'cost'] as const).every((id) => !differs(one.figures[id]?.value, other.figures[id]?.value));
}

function isSameRow(one: ComparedDesign, other: ComparedDesign): boolean {
  const isTwin =
    listOwnTables(one.design).length > 0 && haveSameTables(one.design, other.design) && one.name === other.name;
  return (one.design === other.design || isTwin) && isUnchanged(one, other);
}

const createContext = ({ profile }: Plan): RuleContext => createRuleContext(profile, evaluateProfile(profile).read);

/** A design that cannot run has no figures, except for the window that the user gave it. */
const isSized = ({ review, assessment }: Plan): boolean =>
  review?.verdict !== 'impossible' || usesWindow(designOf(assessment));

/**
 * The rows of the comparison in every format: the plain inbox, stored offsets alone, the user's design and the
 * recommended one. They include the fixes, and a design whose figures a fix changes also has a row as stated.
 */
export function compareDesigns(stated: Plan): readonly ComparedDesign[] {
  if (publishesOnly(stated.profile)) return [];
  const fixed = planCorrected(stated) ?? stated;
  const before = createContext(stated);
  const after = fixed === stated ? before : createContext(fixed);
  const [own, selected, recommended] = [
    designOf(stated.assessment),
    designOf(fixed.assessment),
    designOf(fixed.recommendation),
  ];
  const [asked, used] = [stated, fixed].map(({ profile }) => profile.inputs.get('inbox.window'));
  const isWindowFixed = asked?.origin.kind !== 'default' && asked?.value !== used?.value;
  const baselines = listBaselines(after, [selected, recommended]).flatMap((design) => [
    ...(isWindowFixed && usesWindow(design) ? [measureRow(stated, before, design)] : []),
    measureRow(fixed, after, design),
  ]);
  const isOwn = stated.review !== undefined;
  // The plain inbox already shows the stated window, so a layout that only the planner chose for it needs no row.
  const isShown = !isOwn && hasTable(own, 'keys') && baselines.some(({ plan }) => plan === stated);
  const rows = [
    ...baselines,
    ...(fixed !== stated && !isShown && isSized(stated) ? [{ ...measureRow(stated, before, own), isOwn }] : []),
    ...(isSized(fixed) ? [{ ...measureRow(fixed, after, selected), isOwn: isOwn && selected === own }] : []),
    { ...measureRow(fixed, after, recommended), isRecommended: true },
  ];
  // Equal rows take the place of the first, and the figures of the last.
  return rows.flatMap((row) => {
    const equal = rows.filter((other) => isSameRow(row, other));
    return equal[0] === row ? { ...(equal.at(-1) ?? row), isOwn: equal.some((each) => each.isOwn) } : [];
  });
}
