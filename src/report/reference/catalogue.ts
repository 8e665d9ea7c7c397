import type { PresetsDocument, RulesDocument, SystemsDocument } from '../../documents/catalogue.ts';
import { allDesigns, nameChoice, type RuleDescription } from '../../model/index.ts';
import { describeEvidence, type HopCoverage, systemNames, printChoice, printCondition } from '../../model/inputs.ts';
import type { SettingDefault } from '../../systems/setting.ts';
import type { Fact, System } from '../../systems/index.ts';
import { listSettingsKinds } from '../../systems/settings-registry.ts';
import type { Block, Cell, Section, Table } from '../content.ts';
import { renderSection } from '../text/blocks.ts';
import { type Layout, toSingleLine, type ReportLayout } from '../text/wrap.ts';
import { printJson } from '../json.ts';

/** Renders a table of presets, or the YAML of a single requested one. */
export function renderPresetsText(presets: PresetsDocument['presets'], layout: Layout): string {
  const rows = presets.map(({ name, description = '' }): Cell[] => [{ code: name }, description]);
  return (
    presets[0]?.text ??
    printSections([{ title: 'Presets', blocks: [tableOf(['preset', 'description'], rows)] }], layout)
  );
}

export const renderPresetsJson = (presets: PresetsDocument['presets'], { version }: ReportLayout): string =>
  printJson({ schema: 'dedup-planner/presets/v1', version, presets } satisfies PresetsDocument);

export const renderRulesText = (subject: RuleDescription | readonly RuleDescription[], layout: Layout): string =>
  'id' in subject ? renderRule(subject, layout) : renderRules(subject, layout);

/** Renders a table of rules, with the level of each and the condition that triggers it. */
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

/** Renders one rule with its level, condition and rationale. */
function renderRule({ id, level, when, why }: RuleDescription, layout: Layout): string {
  const blocks: Block[] = [
    { kind: 'paragraph', text: `Level: ${level}.` },
    { kind: 'paragraph', text: `Condition: ${toSingleLine(when)}` },
    ...(why === undefined ? [] : [{ kind: 'paragraph', text: why } as const]),
  ];
  return `${renderSection({ title: id, blocks }, layout).join('\n')}\n`;
}

export function renderRulesJson(
  subject: RuleDescription | readonly RuleDescription[],
  { version }: ReportLayout,
): string {
  const rules = 'id' in subject ? [subject] : subject;
  const document: RulesDocument = {
    schema: 'dedup-planner/rules/v1',
    version,
    rules: rules.map(({ id, level, when, why }) => ({ id, level, when, ...(why !== undefined && { why }) })),
  };
  return printJson(document);
}

const coverageLabels: Readonly<Record<HopCoverage, string>> = {
  removed: 'removed',
  'removed-within-window': 'within window',
  left: 'remain',
  'not-applicable': '–',
};

export const renderSystemsText = (subject: System | readonly System[], layout: Layout): string =>
  'id' in subject ? renderSystem(subject, layout) : renderSystems(subject, layout);

/**
 * Renders a table of systems, such as brokers and databases. It shows whether each removes duplicates on the producer
 * side (`hop1`), on the consumer side (`hop2`) and in side effects (`hop3`).
 */
function renderSystems(systems: readonly System[], layout: Layout): string {
  const heads = ['system', 'role', 'producer side', 'consumer side', 'side effect'];
  const rows = systems.map(({ id, roles, hops }): Cell[] => [
    { code: id },
    roles.join(', '),
    coverageLabels[hops.hop1],
    coverageLabels[hops.hop2],
    coverageLabels[hops.hop3],
  ]);
  const legend =
    'The columns show whether duplicate publishes, deliveries and side effects are removed, removed within a dedup window, or remain.';
  const blocks: Block[] = [tableOf(heads, rows), { kind: 'paragraph', text: legend }];
  return printSections([{ title: 'Systems', blocks }, listOtherNames(systems)], layout);
}

function listOtherNames(systems: readonly System[]): Section {
  const rows = systems.flatMap(({ id }) =>
    listAliases(id).length === 0 ? [] : [[{ code: id }, listAliases(id).join(', ')]],
  );
  return { title: 'Other names', blocks: [tableOf(['planned as', 'names'], rows)] };
}

/** A record refers to a design by its family, or to one of its parts, which keeps its name. */
function nameFamily(id: string): string {
  const design = allDesigns.find((each) => each.id === id);
  return (design && nameChoice(design)) ?? id;
}

/** The other product names that the planner treats as this system. */
const listAliases = (id: string): readonly string[] =>
  systemNames.filter(({ system }) => system === id).map(({ words }) => words[0]);

/** Renders everything that the catalogue has on one system, with the source of each fact. */
function renderSystem(system: System, layout: Layout): string {
  const { id, name, summary, roles, hops, boundary, window, designs } = system;
  const overview: Section = {
    title: `${name} (${id})`,
    blocks: [
      // `reading` is set for a product without its own catalogue entry, and says which system it is planned as.
      { kind: 'paragraph', text: system.reading === undefined ? summary : `${system.reading}.` },
      tableOf(
        ['', ''],
        [
          ['roles', roles.join(', ')],
          ['producer side', coverageLabels[hops.hop1]],
          ['consumer side', coverageLabels[hops.hop2]],
          ['side effect', coverageLabels[hops.hop3]],
          ['limitations', boundary],
          ...(window === undefined
            ? []
            : [
                ['dedup window type', window.kind],
                ['dedup scope', window.scope],
                ['window', window.sliding ? 'sliding' : 'fixed'],
                ['enabled', window.onByDefault ? 'by default' : 'only if configured'],
              ]),
          ['designs', designs.map(nameFamily).join(', ')],
        ],
      ),
    ],
  };
  return printSections([overview, ...sectionsOf(system), ...settingsSections(id), ...listSources(system)], layout);
}

/** Lists the configuration settings that the tool reads for a system, with the inputs and defaults of each. */
function settingsSections(id: string): Section[] {
  return listSettingsKinds(id).map(({ name, settings }) => ({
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

/** The non-empty tables of a system's details. `unsettled` has the inputs whose published defaults disagree. */
function sectionsOf({ requires = [], defaults, unsettled = [], limits, costs, facts }: System): Section[] {
  const source = (factId: string): string => sourceOf(facts, factId);
  const defaultRows = Object.entries(defaults).flatMap(([role, values]) =>
    values.map(({ path, value, fact, onlyWhen }): Cell[] => [
      { code: path },
      printChoice(path, value) + (onlyWhen ? ` if ${onlyWhen.path} is ${printCondition(onlyWhen)}` : ''),
      role,
      source(fact),
    ]),
  );
  const conflictRows = unsettled.map(({ path, values, fact }): Cell[] => [
    { code: path },
    values.join(' or '),
    source(fact),
  ]);
  const sections: readonly (readonly [title: string, heads: readonly string[], rows: Cell[][]])[] = [
    [
      'Requirements',
      ['id', 'condition', 'designs', 'source'],
      requires.map(({ id, text, designs, fact }) => [
        { code: id },
        `${text}.`,
        designs?.map(nameFamily).join(', ') ?? 'all',
        source(fact),
      ]),
    ],
    ['Defaults', ['input', 'value', 'role', 'source'], defaultRows],
    ['Inputs with conflicting defaults', ['input', 'published', 'source'], conflictRows],
    ['Limits', ['limit', 'value', 'source'], limits.map(({ name, value, fact }) => [name, value, source(fact)])],
    [
      'Overhead',
      ['metric', 'from', 'to', 'design', 'source'],
      costs.map(({ what, low, high, design, fact }) => [what, low, high, nameFamily(design), source(fact)]),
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
  // `of` names the client or version that has this default. The grade `memory` means that no source confirms it.
  const notes = [...(of === undefined ? [] : [of]), ...(grade === 'memory' ? ['unverified'] : [])];
  return notes.length === 0 ? value : `${value} (${notes.join('; ')})`;
}

const tableOf = (heads: readonly string[], rows: readonly (readonly Cell[])[]): Table => ({
  kind: 'table',
  columns: heads.map((head) => ({ head, align: 'left' })),
  rows,
});

const printSections = (sections: readonly Section[], layout: Layout): string =>
  `${sections.map((section) => renderSection(section, layout).join('\n')).join('\n\n')}\n`;

/** Renders systems as JSON: all published details for a single system, and a summary of each for a list. */
export function renderSystemsJson(subject: System | readonly System[], { version }: ReportLayout): string {
  const document: SystemsDocument = {
    schema: 'dedup-planner/systems/v2',
    version,
    systems:
      'id' in subject
        ? [{ ...omitInternal(subject), ...documentDesigns(subject), settings: settingsDocument(subject.id) }]
        : subject.map(({ id, name, summary, roles, hops }) => ({
            id,
            name,
            summary,
            roles,
            hops,
            names: listAliases(id),
          })),
  };
  return printJson(document);
}

/** The fields that name designs. A requirement's text already includes its `condition`. */
const documentDesigns = ({ designs, costs, requires }: System): Partial<SystemsDocument['systems'][number]> => ({
  designs: designs.map(nameFamily),
  costs: costs.map((cost) => ({ ...cost, design: nameFamily(cost.design) })),
  ...(requires && {
    requires: requires.map(({ condition: _condition, ...entry }) => ({
      ...entry,
      ...(entry.designs && { designs: entry.designs.map(nameFamily) }),
    })),
  }),
});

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
  listSettingsKinds(system).map(({ id, name, settings }) => ({
    id,
    name,
    settings: settings.map(({ names, reads = [], defaults = [] }) => ({
      names,
      inputs: reads.map(({ input }) => input),
      defaults: defaults.map(({ value, of, source, grade }) => ({ value, ...(of && { of }), source, grade })),
    })),
  }));
