import * as v from 'valibot';
import { designIds } from '../../src/model/inputs/design.ts';
import { inputAt, type InputPath } from '../../src/model/inputs/index.ts';
import {
  type DefaultValue,
  guessedInputs,
  owners,
  roles,
  type SystemRequirement,
  systemTraits,
} from '../../src/model/inputs/system.ts';
import { listPlaceholders } from '../../src/model/inputs/template.ts';
import { convertedOptions, type FactGroup, type SystemRecord } from '../../src/systems/system.ts';

/** The checks that need the planner. It imports the systems, so they are generated without these and checked later. */
export interface ModelChecks {
  readonly findValueProblem: (path: string, written: string) => string | undefined;
  /** The names of all designs and their parts. */
  readonly designs: readonly string[];
}

export const text = v.pipe(v.string(), v.nonEmpty('is empty'));
export const id = v.pipe(
  v.string(),
  v.regex(/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/, ({ received }) => `${received} is not in kebab-case`),
);
const count = v.exactOptional(v.pipe(v.number(), v.minValue(0)));

export const inputPath = v.custom<InputPath>(
  (path) => typeof path === 'string' && inputAt(path) !== undefined,
  ({ received }) => `unknown input ${received}`,
);

/** YAML reads `10` and `true` as a number and a boolean, but a record keeps a value as it is printed. */
export const scalar = v.pipe(v.union([text, v.number(), v.boolean()]), v.transform(String));

const value = v.union([
  scalar,
  v.pipe(
    v.array(scalar),
    v.transform((items) => `[${items.join(', ')}]`),
  ),
]);

/** YAML cannot splice lists, so an entry that is itself a list, usually an alias, stands for its entries. */
function spliced<T>(entry: v.GenericSchema<unknown, T>): v.GenericSchema<unknown, T[]> {
  const one = v.pipe(
    entry,
    v.transform((parsed) => [parsed]),
  );
  const list: v.GenericSchema<unknown, T[]> = v.pipe(
    v.array(v.lazy((input) => (Array.isArray(input) ? list : one))),
    v.transform((lists) => lists.flat()),
  );
  return list;
}

export const sourcesSchema = v.record(
  v.pipe(v.string(), v.regex(/^[a-z][a-zA-Z0-9]*$/, 'is not in camelCase')),
  v.pipe(
    v.strictObject({ title: v.exactOptional(text), url: v.exactOptional(v.pipe(v.string(), v.url())) }),
    v.transform(({ title, url }) => ({ source: title ?? url ?? '', ...(url !== undefined && { url }) })),
    v.check(({ source }) => source !== '', 'needs a title or a url'),
  ),
);

export type Sources = v.InferOutput<typeof sourcesSchema>;

/** `shared` only holds anchors. Its entries are checked where a record uses them. */
export const fileSchema = v.strictObject({
  shared: v.exactOptional(v.array(v.unknown())),
  systems: v.array(v.record(v.string(), v.unknown())),
});

type Evidence = Omit<FactGroup, 'texts'>;

/** A group of facts is headed by its grade and, if it has one, the id of its source: `official awsApi`. */
export function defineFactsSchema(sources: Sources): v.GenericSchema<unknown, FactGroup[]> {
  const headings = new Map<string, Evidence>([
    ['memory', { grade: 'memory', source: 'unverified' }],
    ['derived', { grade: 'derived', source: 'derived from related facts' }],
  ]);
  for (const grade of ['official', 'measured', 'quoted'] as const)
    for (const [key, source] of Object.entries(sources)) headings.set(`${grade} ${key}`, { grade, ...source });
  const heading = v.picklist(
    [...headings.keys()],
    ({ received }) =>
      `unknown grade or source ${received}. Use memory, derived, or one of official, measured and quoted with an id from sources.yaml`,
  );
  return v.pipe(
    spliced(v.record(heading, v.record(id, text))),
    v.transform((groups) =>
      groups
        .flatMap((group) => Object.entries(group))
        .flatMap(([key, texts]) => {
          const evidence = headings.get(key);
          return evidence === undefined ? [] : [{ ...evidence, texts }];
        }),
    ),
    v.check(
      (groups) => findRepeatedFact(groups) === undefined,
      ({ input }) => `duplicate fact id "${findRepeatedFact(input)}"`,
    ),
  );
}

export const listFactIds = (groups: readonly FactGroup[]): readonly string[] =>
  groups.flatMap(({ texts }) => Object.keys(texts));

const findRepeatedFact = (groups: readonly FactGroup[]): string | undefined =>
  listFactIds(groups).find((each, index, all) => all.indexOf(each) < index);

const hop = v.picklist(['removed', 'removed-within-window', 'left', 'not-applicable']);
const design = v.picklist(designIds);
const applicability = v.exactOptional(v.strictObject({ path: inputPath, is: v.array(scalar) }));

const window = v.strictObject({
  kind: v.picklist(['time', 'count', 'time-and-count', 'session', 'sequence', 'none']),
  scope: text,
  sliding: v.boolean(),
  onByDefault: v.boolean(),
  seconds: count,
  minimumSeconds: count,
  maximumSeconds: count,
  countLimit: count,
  countOf: v.exactOptional(v.picklist(['id', 'batch', 'block', 'producer'])),
});

export const settingFields = { name: text, unit: v.exactOptional(v.picklist(['s', 'ms'])), maximum: count };
const settingName = v.strictObject({
  ...settingFields,
  values: v.exactOptional(v.record(text, scalar)),
  extended: v.exactOptional(v.strictObject({ maximum: v.number(), where: text })),
  inFunction: v.exactOptional(v.strictObject(settingFields)),
});

const plainOption = v.strictObject({
  names: v.array(text),
  measure: v.picklist(['s', 'ms', 'count']),
  zero: v.exactOptional(v.union([v.literal('default'), v.number()])),
  input: inputPath,
});
const option = v.lazy((input) => (typeof input === 'string' ? v.picklist(convertedOptions) : plainOption));

const citeFact = (factIds: readonly string[]): v.GenericSchema<unknown, string> =>
  v.picklist(factIds, ({ received }) => `unknown fact ${received}`);

const sentence = v.pipe(
  text,
  v.check((words) => !/\.(?: |$)/.test(words), 'must be one sentence, without its period'),
  v.check(
    (words) => listPlaceholders(words).every((path) => inputAt(path)?.kind === 'quantity'),
    'names an unknown input',
  ),
);
const switchedOn = v.exactOptional(v.literal(true));

export const defineRequirementSchema = (
  factIds: readonly string[],
  model?: ModelChecks,
): v.GenericSchema<unknown, SystemRequirement> =>
  v.pipe(
    defineRequirementFields(factIds, model),
    v.transform(({ because, otherwise, ...entry }) => {
      const reason = because === undefined ? otherwise && `; otherwise, ${otherwise}` : `, because ${because}`;
      return reason === undefined ? entry : { condition: entry.text, ...entry, text: entry.text + reason };
    }),
  );

/** A record gives the reason apart from the condition, so that a summary can leave it out. */
type RequirementFields = SystemRequirement & { readonly because?: string; readonly otherwise?: string };

const defineRequirementFields = (
  factIds: readonly string[],
  model?: ModelChecks,
): v.GenericSchema<unknown, RequirementFields> =>
  v.strictObject({
    id,
    replaces: v.exactOptional(v.array(id)),
    role: v.exactOptional(v.picklist(roles)),
    owner: v.exactOptional(v.picklist(owners)),
    designs: v.exactOptional(v.array(model === undefined ? text : v.picklist(model.designs))),
    fact: citeFact(factIds),
    text: sentence,
    condition: v.exactOptional(sentence),
    because: v.exactOptional(sentence),
    otherwise: v.exactOptional(sentence),
    ifStated: v.exactOptional(
      v.record(
        v.pipe(
          v.string(),
          v.check((path) => inputAt(path) !== undefined, 'unknown input'),
        ),
        sentence,
      ),
    ),
    setting: v.exactOptional(text),
    metBy: applicability,
    unless: v.exactOptional(v.array(inputPath)),
    onlyWith: v.exactOptional(v.array(inputPath)),
    onlyWhen: applicability,
    exceptWhen: applicability,
    aboveBatch: count,
    maxBytes: count,
    isAboutKeys: switchedOn,
    isBuiltIn: switchedOn,
    isOfBroker: switchedOn,
    isAboutAcks: switchedOn,
    needsReplay: switchedOn,
    runtime: v.exactOptional(v.picklist(['function', 'kcl'])),
    skipsFailures: switchedOn,
  });

export const defineDefaultsSchema = (
  factIds: readonly string[],
  model?: ModelChecks,
): v.GenericSchema<unknown, DefaultValue[]> =>
  spliced(
    v.pipe(
      v.strictObject({
        path: inputPath,
        value,
        fact: citeFact(factIds),
        onlyWhen: applicability,
        unless: v.exactOptional(inputPath),
        halfOf: v.exactOptional(inputPath),
        retryWaits: v.exactOptional(v.array(v.number())),
        retryDoubling: v.exactOptional(v.tuple([v.number(), v.number()])),
        onlyWith: v.exactOptional(v.array(inputPath)),
      }),
      v.check(
        (entry) => model?.findValueProblem(entry.path, entry.value) === undefined,
        ({ input }) => model?.findValueProblem(input.path, input.value) ?? '',
      ),
    ),
  );

/** Everything in a record but its facts, to which the rest refers by id. */
export function defineRecordSchema(
  factIds: readonly string[],
  model?: ModelChecks,
): v.GenericSchema<unknown, Omit<SystemRecord, 'facts'>> {
  const fact = citeFact(factIds);
  const description = {
    name: text,
    summary: text,
    boundary: text,
    hops: v.strictObject({ hop1: hop, hop2: hop, hop3: hop }),
    limits: spliced(v.strictObject({ name: text, value: scalar, fact })),
    costs: spliced(v.strictObject({ what: text, low: scalar, high: scalar, fact, design })),
    window: v.exactOptional(window),
    designs: v.array(design),
    ids: v.exactOptional(v.strictObject({ stable: v.exactOptional(text), misleading: v.exactOptional(text) })),
  };
  const commit = v.strictObject({ onRevoke: v.boolean(), fact });
  return v.strictObject({
    id,
    ...description,
    roles: v.array(v.picklist(roles)),
    defaults: v.record(v.picklist(roles), defineDefaultsSchema(factIds, model)),
    requires: v.exactOptional(
      v.pipe(
        v.array(defineRequirementSchema(factIds, model)),
        v.check(
          (entries) =>
            entries.filter(
              ({ setting, onlyWith, onlyWhen, aboveBatch }) =>
                (setting ?? onlyWith ?? onlyWhen ?? aboveBatch) === undefined,
            ).length <= 3,
          'has more than three entries that every summary prints as sentences',
        ),
      ),
    ),
    unsettled: v.exactOptional(v.array(v.strictObject({ path: inputPath, values: v.array(scalar), fact }))),
    commits: v.exactOptional(v.record(v.picklist(['timer', 'count', 'fetch', 'each']), commit)),
    guesses: v.exactOptional(v.array(v.picklist(guessedInputs))),
    heartbeatsBetweenMessages: v.exactOptional(v.literal(true)),
    substitutes: v.exactOptional(v.record(v.picklist(['topicId', 'highWatermark', 'position', 'assignment']), text)),
    upsert: v.exactOptional(text),
    rowId: v.exactOptional(text),
    unchecked: v.exactOptional(text),
    traits: v.exactOptional(v.array(v.picklist(systemTraits))),
    family: v.exactOptional(id),
    broker: v.exactOptional(id),
    deliversTo: v.exactOptional(v.array(id)),
    clientOf: v.exactOptional(id),
    shardQuota: v.exactOptional(v.strictObject({ records: v.number(), bytes: v.number() })),
    settingNames: v.exactOptional(v.record(inputPath, settingName)),
    options: v.exactOptional(v.array(option)),
    asSource: v.exactOptional(v.strictObject(description)),
  });
}
