import { decidePlanVerdict } from '../../../src/cli/gate/plan-verdict.ts';
import { renderDdl as printScript } from '../../../src/ddl/index.ts';
import { InputError } from '../../../src/errors/input-error.ts';
import { profileSources } from '../../../src/files/profile-files.ts';
import { type Plan, plan, renderDdl, renderJson, renderMarkdown, renderText } from '../../../src/index.ts';
import { inputAt, inputPaths, withValues } from '../../../src/model/inputs.ts';
import { hasSeparateKeys } from '../../../src/model/designs/design.ts';
import { designOf, evaluateProfile, planCorrected, unprinted } from '../../../src/model/index.ts';
import { estimateCost } from '../../../src/model/plan/cost-estimate.ts';
import { configure } from '../../../src/model/recommend/decision.ts';
import { countShards } from '../../../src/model/tables/load-settings.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { plainText } from '../../../src/report/content.ts';
import { describeWindow } from '../../../src/report/sections/window-verdict.ts';
import { planDocument } from '../../../src/report/plan/json.ts';
import { printExact } from '../../../src/units/index.ts';
import { byEffort } from '../../effort.ts';
import { listWrongLines, readNoteProfile } from '../../report/note/reader.ts';
import type { Given } from '../given.ts';
import { canRun, tablesOf } from '../inspect.ts';
import { type Dice, listServices, type Service } from './services.ts';
import { nameFlagOrKey } from '../../../src/profile/input-names.ts';

const sources = profileSources('.');

const load = (given: Given) =>
  loadProfile({ flags: Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text })) }, sources);

export const planFully = (given: Given): Plan => plan(load(given));

const planOf = (given: Given): Plan => plan(load(given), unprinted);

/** Undefined if the input is rejected. */
function attempt<Result>(compute: () => Result): Result | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

export const tryPlan = (given: Given, how = planOf): Plan | undefined => attempt(() => how(given));

/** A value in base units, as a user would type it. */
function write(path: string, value: number | string): string {
  const declaration = inputAt(path);
  if (typeof value === 'string' || declaration?.kind !== 'quantity') return String(value);
  return printExact(value, declaration.unit);
}

const toGiven = (values: readonly { input: string; value: number | string }[]): Given =>
  Object.fromEntries(values.map(({ input, value }) => [input, write(input, value)]));

const read = ({ figures }: Plan, id: string) => figures.get(id)?.value;
const listRules = ({ findings }: Plan, level: string) =>
  findings.filter((each) => each.level === level).map(({ rule }) => rule);
const isClose = (a?: number, b?: number) => a === b || Math.abs((a ?? Number.NaN) / (b ?? Number.NaN) - 1) < 1e-6;
const flatten = (text: string) => text.replaceAll(/\s+/g, ' ');
const listChosen = ({ decisions }: Plan) => decisions.filter(({ kind }) => kind === 'chosen');
const nameOf = ({ selected }: Plan) => selected.design ?? '';

const checkNoteLength = (note: string) => [
  note.replaceAll(/### (?:Other alternatives|Thresholds|Appendix).*?(?=### |$)/gs, '').length > 8000 &&
    'the note is too long',
  note.length > 12_000 && 'its alternatives and inputs are too long',
];

/** What a gate or a reader acts on. */
const summarize = (planned: Plan, except: readonly string[] = []) =>
  JSON.stringify([
    planned.selected.key,
    ['provision.dataBytes', 'cost.monthly'].map((id) => read(planned, id)?.toPrecision(6)),
    listRules(planned, 'failure')
      .filter((rule) => !except.includes(rule))
      .toSorted(),
  ]);

export interface Trial extends Service {
  readonly planned: Plan;
  readonly dice: Dice;
  readonly seed: number;
}

/** Returns what is wrong, an empty list if nothing is, or undefined if the property does not apply to the service. */
export type Property = (trial: Trial) => readonly (string | false)[] | undefined;

const growing = [
  ['workload.throughput', ''],
  ['inbox.window', '7d'],
  ['inbox.key.length', '30B'],
] as const;

/** The design, its short window, its batch and its shards as inputs, because a larger load can lead to a cheaper choice. */
const pinChoices = (planned: Plan): Given => ({
  design: nameOf(planned),
  ...toGiven(listChosen(planned).filter(({ input }) => input === 'inbox.shortWindow.length')),
  'inbox.messagesPerTransaction': planned.profile.inputs.get('inbox.messagesPerTransaction')?.written ?? '1',
  'provision.shards': planned.profile.inputs.get('provision.shards')?.written ?? '1',
});

const neverShrinks: Property = ({ given, planned, dice }) => {
  const [path, fallback] = dice.pick(growing);
  const pinned = { [path]: fallback, ...given, ...pinChoices(planned) };
  const before = planOf(pinned);
  const after = planOf({ ...pinned, [path]: write(path, 2 * Number(before.profile.inputs.get(path)?.value)) });
  if (before.selected.key !== after.selected.key) return undefined;
  return ['provision.dataBytes', 'cost.total'].map(
    (id) =>
      (read(after, id) ?? Infinity) < (read(before, id) ?? 0) * (1 - 1e-9) &&
      `${id} falls from ${read(before, id)} to ${read(after, id)}`,
  );
};

/** The findings of a whole plan would take most of the time, and do not affect its price. */
function priceOf(given: Given) {
  const { context, choice } = configure(load(given));
  const { profile } = context;
  if (profile.pricing === undefined) throw new Error('the service has no prices');
  const cost = estimateCost(context, { profile, selected: choice.selected, findings: [] }, profile.pricing, false);
  return {
    key: choice.selected.key,
    // The added cost does fall, where the effect alone comes to need the larger instance.
    price: cost.usageMonthly ?? Infinity,
    bill: cost.totalMonthly ?? Infinity,
  };
}

/** Climbs in small steps through the rates at which instance sizes change, because a large step hides a fall. */
const priceNeverFalls: Property = ({ given, planned, dice }) => {
  const services = listServices(given);
  if (services === undefined) return undefined;
  const pinned = {
    ...given,
    ...pinChoices(planned),
    'cost.service': dice.pick(services),
    // A larger instance has a larger cache, which saves I/O unless the cache is stated.
    ...(services.includes('aws-rds') && { 'inbox.memory': dice.pick(['6GB', '12GB', '48GB']) }),
  };
  const start = dice.between(1, 30_000);
  const steps = [1, 1.15, 1.3, 1.5, 1.75, 2].map((factor) => {
    const rate = write('workload.throughput', Math.round(start * factor * 10) / 10);
    return { rate, ...priceOf({ ...pinned, 'workload.throughput': rate }) };
  });
  return steps.flatMap(({ rate, key, price, bill }, index) => {
    const before = steps[index - 1];
    const where = `at ${rate} with ${JSON.stringify(pinned)}`;
    return [
      key === before?.key && price < before.price * (1 - 1e-9) && `${before.price} falls to ${price} ${where}`,
      price > bill * (1 + 1e-9) && `${price} exceeds the whole bill of ${bill} ${where}`,
    ];
  });
};

const tryable = inputPaths.filter((path) => ['quantity', 'choice', 'switch'].includes(inputAt(path)?.kind ?? ''));

/** Everything in a plan and its instructions but the echo of its inputs. */
function describeResult(planned: Plan): string {
  const { profile: _profile, missing: _missing, ...rest } = planDocument(planned, 'test');
  const targets = canRun(planned) ? (['steps', 'postgres'] as const) : [];
  return JSON.stringify([rest, targets.map((target) => attempt(() => renderDdl(planned, target)))]);
}

/** The example of an input first, and then values far from it. */
function listValues(path: string, given: Given): readonly string[] {
  const declaration = inputAt(path);
  if (declaration?.kind === 'choice') return declaration.choices;
  if (declaration?.kind !== 'quantity') return ['true', 'false'];
  const example = Number(tryPlan({ ...given, [path]: declaration.example })?.profile.inputs.get(path)?.value);
  const far = [1e4, 1e-4, 0].map((factor) => Math.min(example * factor, declaration.unit === 'share' ? 1 : Infinity));
  return [
    declaration.example,
    ...far.filter(Number.isFinite).map((value) => write(path, declaration.whole ? Math.ceil(value) : value)),
  ];
}

export const properties: Readonly<Record<string, Property>> = {
  'every text is complete': ({ planned }) =>
    [renderText(planned), renderJson(planned)].map(
      (text) => /\{[a-z]\w*\.[\w.]+\}|NaN|undefined/.exec(text)?.[0] ?? false,
    ),

  'more load, a longer window or a longer key never lowers the size or the bill': neverShrinks,

  'more load never lowers the headline price, which never exceeds the whole bill': priceNeverFalls,

  'equivalent spellings agree': ({ given, planned }) => {
    const perHour = `${Number(((read(planned, 'traffic.perSecond') ?? 0) * 3600).toPrecision(12)).toFixed(9)}/h`;
    return [summarize(planOf({ ...given, 'workload.throughput': perHour })) !== summarize(planned) && perHour];
  },

  'the metrics do not depend on the plan before': ({ planned: { profile }, dice }) => {
    const path = dice.pick(tryable.filter((each) => inputAt(each)?.kind === 'quantity'));
    const changed = withValues(profile, { [path]: dice.next() < 0.3 ? undefined : dice.pick([1, 30]) });
    evaluateProfile(profile);
    const after = evaluateProfile(changed).results;
    const fresh = evaluateProfile({ ...changed, systems: { ...changed.systems } }).results;
    return [after.some((value, at) => !Object.is(value, fresh[at])) && path];
  },

  'the largest saving is true': ({ given, planned: { cost } }) => {
    if (cost?.saving === undefined) return undefined;
    const { input, value } = cost.saving;
    // A batch also lengthens a stated transaction, which the user has to measure.
    if (input === 'inbox.messagesPerTransaction' && 'effect.transactionTime' in given) return undefined;
    const after = planOf({ ...given, [input]: value }).cost;
    return (['monthly', 'usageMonthly'] as const).map((price) => {
      const [saved, claimed] = [(cost[price] ?? 0) - (after?.[price] ?? Number.NaN), cost.saving?.[price] ?? 0];
      return !(Math.abs(saved - claimed) < 0.01) && `${input}=${value} saves ${saved} of ${price}, not ${claimed}`;
    });
  },

  'no message is delivered more often than its limit': ({ planned }) => {
    const [copies, limit] = [read(planned, 'lease.copies'), planned.profile.inputs.get('source.deliveries')?.value];
    return copies === undefined || typeof limit !== 'number' ? undefined : [copies > limit && `${copies} deliveries`];
  },

  'every failure and warning has its inputs and its advice': ({ planned }) =>
    planned.findings.map(
      ({ rule, level, inputs = [], advice }) => level !== 'info' && (inputs.length === 0 || advice === '') && rule,
    ),

  'the corrected plan is what its changes give': ({ given, planned: { corrected } }) => {
    if (corrected === undefined) return undefined;
    const changes = toGiven(corrected.changes);
    // The provider may have no service for another store.
    const { 'cost.service': _, ...unpriced } = given;
    const priced = 'inbox.store' in changes ? tryPlan({ ...given, ...changes }) : planOf({ ...given, ...changes });
    const after = priced ?? planOf({ ...unpriced, ...changes });
    const fixed = planCorrected(planOf(given)) ?? after;
    return [
      after.selected.key !== fixed.selected.key && `the design is ${after.selected.key}`,
      !isClose(read(after, 'provision.dataBytes'), read(fixed, 'provision.dataBytes')) && 'the size differs',
      !isClose(read(after, 'cost.monthly'), read(fixed, 'cost.monthly')) && 'the price differs',
      listRules(after, 'failure').join() !== corrected.failures.join() &&
        `it fails ${listRules(after, 'failure').join()}`,
      after.findings.some(({ level, fix }) => level === 'failure' && fix !== undefined) && 'a fix is left',
    ];
  },

  'a chosen window covers every known delay, in the plan and in its SQL': ({ given, planned }) => {
    const window = listChosen(planned).find(({ input }) => input === 'inbox.window')?.value;
    if (typeof window !== 'number') return undefined;
    const rows = (read(planned, 'inbox.insertsPerSecond') ?? 0) * window;
    const stated = planOf({ ...given, 'inbox.window': `${window}s` });
    return [
      planned.horizons.some(({ seconds }) => Number.isFinite(seconds) && seconds > window) &&
        `${window} s is too short`,
      planned.horizons.some(({ seconds }) => seconds === Infinity) &&
        planned.findings.every(({ level }) => level === 'info') &&
        'a delay without a bound goes unreported',
      !isClose(read(planned, 'inbox.rows'), rows) && 'the rows are those of another window',
      // A stated window also fails for a delay without a bound, so the findings at the top of a script are left out.
      printScript(planned) !== printScript(stated) && 'the SQL is that of another window',
    ];
  },

  'a stated window that is too short has its corrected plan': ({ planned }) => {
    const isShort = planned.findings.some(({ rule, level }) => rule === 'window.not-covered' && level === 'failure');
    if (!isShort || read(planned, 'window.required') === undefined) return undefined;
    return [
      (planned.corrected?.failures ?? ['window.not-covered']).includes('window.not-covered') && 'it is not corrected',
    ];
  },

  'headline, marks, feasibility and exit code agree': ({ planned }) => {
    const failures = listRules(planned, 'failure');
    const text = renderText(planned);
    const opening = text.split('\n\n')[1] ?? '';
    const ranks = planned.findings.map(({ level }) => ['failure', 'warning', 'info'].indexOf(level));
    return [
      (decidePlanVerdict(planned.findings, undefined, 'failure').code === 1) !== text.includes('✗') &&
        'marks and exit code differ',
      opening.startsWith('✗') !== failures.length > 0 && 'the opening and the failures differ',
      planned.recommendation.feasible === false && failures.length === 0 && 'infeasible without a failure',
      ranks.some((rank, index) => rank < (ranks[index - 1] ?? 0)) && 'the findings are not in order',
      text.match(/^✗/gm)?.length !== (failures.length || undefined) && 'not every failure is shown',
    ];
  },

  'the summary and the design note are within their limits': ({ planned }) => {
    const text = renderText(planned);
    const lines = text.split('\n');
    return [
      lines.some((line) => line.length > 80) && 'a line is too long',
      ...checkNoteLength(renderMarkdown(planned)),
    ];
  },

  'a reader of the design note can repeat its arithmetic and its plan': ({ planned }) => {
    const note = renderMarkdown(planned);
    const again = plan(loadProfile({ profile: { name: 'service.yaml', text: readNoteProfile(note) } }, sources));
    return [
      ...listWrongLines(note),
      summarize(again) !== summarize(planned) && `its profile gives ${summarize(again)}`,
    ];
  },

  'stating the recommended design changes nothing': ({ given, planned }) => {
    // With its window, a stated design is under review, where an assumption can fail it.
    if ('inbox.window' in given || planned.selected.parts.includes('reconcile-or-compensate')) return undefined;
    const stated = planOf({ ...given, design: nameOf(planned) });
    return [summarize(stated) !== summarize(planned) && `${summarize(planned)} becomes ${summarize(stated)}`];
  },

  'a tick needs every delay': ({ given, dice }) => {
    // Few services state every delay, so they are added here, all but at most one.
    const paths = [
      'horizons.redelivery',
      'horizons.outage',
      'horizons.replay',
      'horizons.deadLetter',
      'horizons.producerRetry',
      'producer.upstreamHorizon',
    ];
    const omitted = dice.pick([...paths, '', '', '']);
    const stated = {
      ...Object.fromEntries(paths.filter((path) => path !== omitted).map((path) => [path, '20min'])),
      ...given,
    };
    const planned = tryPlan(stated);
    if (planned === undefined || !plainText(describeWindow(planned) ?? '').startsWith('✓')) return undefined;
    const id = omitted === 'producer.upstreamHorizon' ? 'upstream' : omitted.replace('horizons.', '');
    const isKnown = omitted === '' || planned.profile.inputs.has(omitted) || planned.figures.has(`horizon.${id}`);
    // Stored offsets and the idempotent producer remove every other duplicate, however late it is.
    const isRemoved =
      planned.dedupTableWindow !== undefined &&
      planned.dedupTableWindow.delays.every((delay) => delay.id !== id) &&
      id !== 'upstream';
    const valueOf = (path: string) => planned.profile.inputs.get(path)?.value;
    const neverRetries =
      id === 'producerRetry'
        ? valueOf('producer.idempotent') === true || valueOf('producer.retryRate') === 0
        : id === 'upstream' && valueOf('producer.upstreamRetryRate') === 0;
    return [!isKnown && !isRemoved && !neverRetries && `${omitted} is unknown`];
  },

  'no other design with the same guarantee avoids a failure': ({ given, planned }) => {
    // Idempotence that is off is excused only if it is a part of this design, and the printed fix turns it on and keeps the design.
    const { selected, corrected } = planned;
    const isSwitchedOn =
      selected.parts.includes('idempotent-producer') &&
      planCorrected(planned)?.selected.key === selected.key &&
      !corrected?.failures.includes('producer.idempotence-off');
    // A stated window that is too short is corrected, and does not decide the design.
    const failures = listRules(planned, 'failure').filter(
      (rule) =>
        (!(isSwitchedOn && rule === 'producer.idempotence-off') && rule !== 'window.not-covered') ||
        (planned.corrected?.failures.includes(rule) ?? true),
    );
    if (failures.length === 0) return undefined;
    const rivals = planned.designs.filter(
      ({ guarantee }, at) => at > 0 && guarantee === planned.recommendation.guarantee,
    );
    return [...new Set(rivals.map((verdict) => designOf(verdict).choices?.[0] ?? designOf(verdict).id))].map(
      (design) => {
        const other = planOf({ ...given, design });
        const isSound = other.review?.verdict === 'acceptable' && listRules(other, 'failure').length === 0;
        return isSound && `${design} avoids ${failures.join()}`;
      },
    );
  },

  'an added input changes the plan, is checked, or is reported': ({ given, planned, dice, seed }) => {
    // On every service, this property takes a third of the time.
    if (seed % byEffort(4, 1) !== 0) return undefined;
    const path = dice.pick(tryable.filter((each) => !(each in given)));
    const [value = '', ...others] = listValues(path, given);
    const added = tryPlan({ ...given, [path]: value }, planFully);
    if (added === undefined) return undefined;
    const differs = (other?: Plan) => other !== undefined && describeResult(other) !== describeResult(planned);
    if (added.unused.some(({ input }) => input === path))
      return [
        summarize(added) !== summarize(planned) && `${path} is called unused`,
        !new RegExp(` Ignored .*${nameFlagOrKey(path, added.profile)}(?:,| \\()`).test(flatten(renderText(added))) &&
          `${path} is not shown`,
      ];
    // A value that is rejected has been checked too.
    const isUsed =
      differs(added) ||
      others
        .map((other) => tryPlan({ ...given, [path]: other }, planFully))
        .some((other) => other === undefined || differs(other));
    return [!isUsed && `${path} is silent`];
  },

  'stating the defaults and the chosen values changes nothing': ({ given, planned, dice }) => {
    const decided = new Set(planned.decisions.map(({ input }) => input));
    // Next to a unique key, these two say that the user has a dedup table, which is then reviewed.
    if (designOf(planned.selected).hasUniqueRow) decided.add('inbox.window').add('inbox.retention.kind');
    // In a separate store, a stated window is that of the keys next to stored offsets too.
    if (hasSeparateKeys(planned.profile, designOf(planned.selected))) decided.add('inbox.window');
    // Only a stated number of partitions says how soon a segment is full.
    if (planned.figures.has('assumed.replay')) decided.add('source.partitions');
    const listed = Object.entries(planDocument(planned, 'test').profile.inputs).filter(
      ([path, { origin }]) => origin.kind === 'default' && !decided.has(path) && !path.startsWith('outbox.'),
    );
    const defaults = dice
      .shuffle(listed)
      .slice(0, 10)
      .map(([path, { written }]) => [path, written] as const);
    // A stated batch has the stated transaction time, and a stated window fails for an unbounded delay.
    const differing = [
      'effect.transactionTime' in given && 'inbox.messagesPerTransaction',
      planned.horizons.some(({ seconds }) => seconds === Infinity) && 'inbox.window',
    ];
    const chosen = listChosen(planned).filter(({ input }) => !differing.includes(input));
    // A stated window no longer rests on the delay that was assumed for it, so that warning can become a failure.
    const asked = planned.findings.filter(({ level, basis }) => level === 'warning' && basis === 'assumed');
    const compare = (more: Given, mayFail: readonly string[] = []) => {
      const stated = tryPlan({ ...more, ...given });
      return (
        stated !== undefined &&
        summarize(stated, mayFail) !== summarize(planned) &&
        `${JSON.stringify(more)}: ${summarize(planned)} becomes ${summarize(stated)}`
      );
    };
    return [
      compare(Object.fromEntries(defaults)),
      compare(
        toGiven(chosen),
        asked.map(({ rule }) => rule),
      ),
    ];
  },

  'a source, an effect and a throughput give a sized plan without a problem': ({ bare, given }) => {
    // Keys in another store than the effect are a choice, which gets a warning.
    if ('effect.system' in bare && 'inbox.store' in bare) return undefined;
    const planned = planOf({ ...bare, ...('cost.service' in given && { 'cost.service': 'aws' }) });
    // No choice of the planner raises a quota, so the plan says that it must be raised.
    const isQuota = (rule: string, message: string) => rule === 'broker.dedup-ceiling' || message.includes('quota');
    const problems = planned.findings
      .filter(
        ({ rule, level, basis, message }) => (level === 'failure' || basis === 'stated') && !isQuota(rule, message),
      )
      .map(({ rule }) => rule);
    // Naming Redis is a choice too. It gets a warning exactly if the keys exceed the largest node.
    const ram = (read(planned, 'provision.memoryBytes') ?? 0) * countShards(planned.profile);
    const expected = bare['inbox.store'] === 'redis' && ram > 0.75 * 419 * 2 ** 30 ? ['store.large-in-memory'] : [];
    return [
      problems.join() !== expected.join() &&
        `[${problems.join()}], not [${expected.join()}], for ${JSON.stringify(bare)}`,
      tablesOf(planned).length > 0 && read(planned, 'provision.dataBytes') === undefined && 'it has no size',
      planned.cost?.monthly === null && `it has no price: ${planned.cost.problem}`,
    ];
  },

  'each threshold is true on both sides': ({ given, planned }) => {
    const points = planned.recommendation.flipPoints;
    if (points.length === 0) return undefined;
    return points.map(({ input, value, side, changes }) => {
      const factor = side === 'above' ? 1.001 : 1 / 1.001;
      const [within, beyond] = [value / factor, value * factor].map((each) =>
        tryPlan({ ...given, [input]: write(input, Number(each.toPrecision(9))) }),
      );
      if (within === undefined || beyond === undefined) return false;
      const rate = ({ findings }: Plan, rule: string) =>
        ['warning', 'failure'].indexOf(findings.find((each) => each.rule === rule)?.level ?? '');
      const batchOf = ({ profile }: Plan) => profile.inputs.get('inbox.messagesPerTransaction')?.value;
      const isTrue =
        changes.kind === 'finding'
          ? Math.sign(rate(beyond, changes.rule) - rate(within, changes.rule)) === (changes.appears ? 1 : -1)
          : changes.kind === 'design'
            ? within.recommendation.key !== beyond.recommendation.key
            : batchOf(within) !== batchOf(beyond);
      return !isTrue && `${input} ${side} ${value}: ${JSON.stringify(changes)}`;
    });
  },
};
