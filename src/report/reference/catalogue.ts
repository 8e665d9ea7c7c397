import type { RulesDocument, SystemsDocument } from '../../documents/catalogue.ts';
import type { RuleDescription } from '../../model/index.ts';
import { describeEvidence, type HopCoverage, systemNames } from '../../model/inputs.ts';
import type { SettingDefault } from '../../systems/setting.ts';
import type { Fact, System } from '../../systems/index.ts';
import { settingsOf } from '../../systems/settings-registry.ts';
import type { Block, Cell, Section, Table } from '../content.ts';
import { renderSection } from '../text/blocks.ts';
import { type Layout, onOneLine, type ReportLayout } from '../text/wrap.ts';
import { printJson } from '../json.ts';

/** Every preset with what it is, as a table. */
export function renderPresets(
  presets: readonly (readonly [name: string, description: string])[],
  layout: Layout,
): string {
  const rows = presets.map(([name, description]): Cell[] => [{ code: name }, description]);
  return printed([{ title: 'Presets', blocks: [tableOf(['preset', 'description'], rows)] }], layout);
}

export const renderRulesText = (shown: RuleDescription | readonly RuleDescription[], layout: Layout): string =>
  'id' in shown ? renderRule(shown, layout) : renderRules(shown, layout);

/** Every rule with its level and when it speaks, as a table. */
function renderRules(rules: readonly RuleDescription[], layout: Layout): string {
  const section: Section = {
    title: 'Rules',
    blocks: [
      {
        kind: 'table',
        columns: [
          { head: 'rule', align: 'left' },
          { head: 'level', align: 'left' },
          { head: 'condition', align: 'left' },
        ],
        rows: rules.map(({ id, level, when }) => [{ code: id }, level, when]),
      },
    ],
  };
  return `${renderSection(section, layout).join('\n')}\n`;
}

/** One rule in full. */
function renderRule({ id, level, when, why }: RuleDescription, layout: Layout): string {
  const blocks: Block[] = [
    { kind: 'paragraph', text: `Level: ${level}.` },
    { kind: 'paragraph', text: `Condition: ${onOneLine(when)}` },
    ...(why === undefined ? [] : [{ kind: 'paragraph', text: why } as const]),
  ];
  return `${renderSection({ title: id, blocks }, layout).join('\n')}\n`;
}

/** Rules as the JSON document that other programs read. */
export function renderRulesJson(
  shown: RuleDescription | readonly RuleDescription[],
  { version }: ReportLayout,
): string {
  const rules = 'id' in shown ? [shown] : shown;
  const document: RulesDocument = {
    schema: 'dedup-planner/rules/v1',
    version,
    rules: rules.map(({ id, level, when, why }) => ({ id, level, when, ...(why !== undefined && { why }) })),
  };
  return printJson(document);
}

const hopWords: Readonly<Record<HopCoverage, string>> = {
  removed: 'removed',
  'removed-within-window': 'within window',
  left: 'remain',
  'not-applicable': '–',
};

export const renderSystemsText = (shown: System | readonly System[], layout: Layout): string =>
  'id' in shown ? renderSystem(shown, layout) : renderSystems(shown, layout);

/** Every system with its roles and what it does about each hop, as a table. */
function renderSystems(systems: readonly System[], layout: Layout): string {
  const heads = ['system', 'role', 'producer side', 'consumer side', 'side effect'];
  const rows = systems.map(({ id, roles, hops }): Cell[] => [
    { code: id },
    roles.join(', '),
    hopWords[hops.hop1],
    hopWords[hops.hop2],
    hopWords[hops.hop3],
  ]);
  const legend =
    'The columns show whether duplicate publishes, deliveries and side effects are removed, removed within a dedup window, or remain.';
  const blocks: Block[] = [tableOf(heads, rows), { kind: 'paragraph', text: legend }];
  return printed([{ title: 'Systems', blocks }, listOtherNames(systems)], layout);
}

function listOtherNames(systems: readonly System[]): Section {
  const rows = systems.flatMap(({ id }) =>
    listWords(id).length === 0 ? [] : [[{ code: id }, listWords(id).join(', ')]],
  );
  return { title: 'Other names', blocks: [tableOf(['planned as', 'names'], rows)] };
}

const listWords = (id: string): readonly string[] =>
  systemNames.filter(({ system }) => system === id).map(({ words }) => words[0]);

/** One system with all its facts, each with its source and grade. */
function renderSystem(system: System, layout: Layout): string {
  const { id, name, summary, roles, hops, boundary, window, designs } = system;
  const about: Section = {
    title: `${name} (${id})`,
    blocks: [
      { kind: 'paragraph', text: system.reading === undefined ? summary : `${system.reading}.` },
      tableOf(
        ['', ''],
        [
          ['roles', roles.join(', ')],
          ['producer side', hopWords[hops.hop1]],
          ['consumer side', hopWords[hops.hop2]],
          ['side effect', hopWords[hops.hop3]],
          ['limitations', boundary],
          ...(window === undefined
            ? []
            : [
                ['dedup window type', window.kind],
                ['dedup scope', window.scope],
                ['window', window.sliding ? 'sliding' : 'fixed'],
                ['enabled', window.onByDefault ? 'by default' : 'only if configured'],
              ]),
          ['designs', designs.join(', ')],
        ],
      ),
    ],
  };
  return printed([about, ...sectionsOf(system), ...settingsSections(id), ...listSources(system)], layout);
}

/** The settings of configuration files that are understood for a system: what each fills in, and its default. */
function settingsSections(id: string): Section[] {
  return settingsOf(id).map(({ name, settings }) => ({
    title: `${name} settings`,
    blocks: [
      tableOf(
        ['setting', 'input', 'default'],
        settings.map(({ names, reads = [], defaults = [] }): Cell[] => [
          { code: names[0] ?? '' },
          [...new Set(reads.map(({ input }) => input))].join(', '),
          defaults.map(describeDefault).join(', '),
        ]),
      ),
    ],
  }));
}

function sectionsOf({ requires = [], defaults, unsettled = [], limits, costs, facts }: System): Section[] {
  const source = (factId: string): string => sourceOf(facts, factId);
  const filledIn = Object.entries(defaults).flatMap(([role, values]) =>
    values.map(({ path, value, fact, onlyWhen }): Cell[] => [
      { code: path },
      onlyWhen === undefined ? value : `${value} if ${onlyWhen.path} is ${onlyWhen.is.join(' or ')}`,
      role,
      source(fact),
    ]),
  );
  const open = unsettled.map(({ path, values, fact }): Cell[] => [{ code: path }, values.join(' or '), source(fact)]);
  const sections: readonly (readonly [title: string, heads: readonly string[], rows: Cell[][]])[] = [
    [
      'Requirements',
      ['id', 'condition', 'designs', 'source'],
      requires.map(({ id, text, designs, fact }) => [
        { code: id },
        `${text}.`,
        designs?.join(', ') ?? 'all',
        source(fact),
      ]),
    ],
    ['Defaults', ['input', 'value', 'role', 'source'], filledIn],
    ['Inputs with conflicting defaults', ['input', 'published', 'source'], open],
    ['Limits', ['limit', 'value', 'source'], limits.map(({ name, value, fact }) => [name, value, source(fact)])],
    [
      'Overhead',
      ['metric', 'from', 'to', 'design', 'source'],
      costs.map(({ what, low, high, design, fact }) => [what, low, high, design, source(fact)]),
    ],
    ['Facts', ['fact', 'text', 'source'], facts.map((fact) => [{ code: fact.id }, fact.text, describeEvidence(fact)])],
  ];
  return sections.flatMap(([title, heads, rows]) =>
    rows.length === 0 ? [] : [{ title, blocks: [tableOf(heads, rows)] }],
  );
}

function sourceOf(facts: readonly Fact[], factId: string): string {
  const fact = facts.find(({ id }) => id === factId);
  return fact === undefined ? '' : describeEvidence(fact);
}

/** Links are listed once, outside the tables, where column wrapping would break them. */
function listSources({ facts }: System): Section[] {
  const links = new Set(
    facts.flatMap(({ source, url }) => (url === undefined ? [] : [url === source ? url : `${source}: ${url}`])),
  );
  const blocks = [...links].map((text): Block => ({ kind: 'paragraph', text }));
  return blocks.length === 0 ? [] : [{ title: 'Sources', blocks }];
}

function describeDefault({ value, of, grade }: SettingDefault): string {
  const notes = [...(of === undefined ? [] : [of]), ...(grade === 'memory' ? ['unverified'] : [])];
  return notes.length === 0 ? value : `${value} (${notes.join('; ')})`;
}

const tableOf = (heads: readonly string[], rows: readonly (readonly Cell[])[]): Table => ({
  kind: 'table',
  columns: heads.map((head) => ({ head, align: 'left' })),
  rows,
});

const printed = (sections: readonly Section[], layout: Layout): string =>
  `${sections.map((section) => renderSection(section, layout).join('\n')).join('\n\n')}\n`;

/** Systems as the JSON document that other programs read: of one all that is known, of many what each does. */
export function renderSystemsJson(shown: System | readonly System[], { version }: ReportLayout): string {
  const document: SystemsDocument = {
    schema: 'dedup-planner/systems/v1',
    version,
    systems:
      'id' in shown
        ? [{ ...omitInternal(shown), ...listRequired(shown), settings: settingsDocument(shown.id) }]
        : shown.map(({ id, name, summary, roles, hops }) => ({ id, name, summary, roles, hops, names: listWords(id) })),
  };
  return printJson(document);
}

/** The condition of a requirement is part of its text. */
const listRequired = ({ requires }: System): Pick<System, 'requires'> | undefined =>
  requires && { requires: requires.map(({ condition: _condition, ...entry }) => entry) };

const omitInternal = ({
  traits: _traits,
  ids: _ids,
  clientOf: _broker,
  shardQuota: _quota,
  rowId: _rowId,
  unchecked: _unchecked,
  reading: _reading,
  ...published
}: System): System => published;

const settingsDocument = (system: string): NonNullable<SystemsDocument['systems'][number]['settings']> =>
  settingsOf(system).map(({ id, name, settings }) => ({
    id,
    name,
    settings: settings.map(({ names, reads = [], defaults = [] }) => ({
      names,
      inputs: reads.map(({ input }) => input),
      defaults,
    })),
  }));
