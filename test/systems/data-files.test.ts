import { expect, test } from 'vitest';
import { modelChecks } from '../../scripts/generate/model-checks.ts';
import { readSources, readSystems } from '../../scripts/generate/systems.ts';

const sources = readSources({
  name: 'sources.yaml',
  text: 'manual: { title: Tape manual, url: https://example.com/tape }',
});

const valid = `shared:
  - &queue
    - { path: source.kind, value: queue, fact: reel }
  - &reader
    roles: [source]
    hops: { hop1: left, hop2: left, hop3: left }
systems:
  - id: tape
    name: Tape
    summary: Repeats a row.
    boundary: The end of the reel.
    <<: *reader
    defaults:
      source:
        - *queue
        - { path: source.lease, value: 30 s, fact: reel }
        - { path: source.deliveries, value: 3, fact: guess }
        - { path: source.retryDelays, value: [1 s, 1 min], fact: guess }
    limits: []
    costs: []
    designs: [keyed-inbox]
    traits: [kafka-protocol]
    settingNames:
      source.lease: { name: hold, unit: s }
    options: [webhook-retries]
    facts:
      - official manual:
          reel: A reel is a queue.
      - derived:
          guess: The plan assumes three attempts.
`;

const read = (...texts: readonly string[]) =>
  readSystems(
    texts.map((text, index) => ({ name: `${index + 1}.yaml`, text })),
    sources,
    modelChecks,
  );

test('resolves shared parts and sources, and keeps values as text', () => {
  expect(read(valid)).toMatchObject([
    {
      roles: ['source'],
      defaults: { source: [{ value: 'queue' }, { value: '30 s' }, { value: '3' }, { value: '[1 s, 1 min]' }] },
      facts: [
        { grade: 'official', source: 'Tape manual', url: 'https://example.com/tape' },
        { grade: 'derived', texts: { guess: 'The plan assumes three attempts.' } },
      ],
    },
  ]);
});

test.each([
  ['traits:', 'trait:', '1.yaml:22: systems.0.trait: unknown key'],
  ['    name: Tape\n', '', '1.yaml:8: systems.0.name: missing key'],
  ['id: tape', 'id: Tape', '1.yaml:8: systems.0.id: "Tape" is not in kebab-case'],
  [
    'path: source.lease',
    'path: source.leas',
    '1.yaml:16: systems.0.defaults.source.1.path: unknown input "source.leas"',
  ],
  ['30 s', '30 kg', '1.yaml:16: systems.0.defaults.source.1: "30 kg" is not a value of source.lease'],
  ['3, fact: guess', '3, fact: gues', '1.yaml:17: systems.0.defaults.source.2.fact: unknown fact "gues"'],
  ['official manual', 'official manuel', '1.yaml:27: systems.0.facts.0.official manuel: unknown grade or source'],
  ['guess: The', 'reel: The', '1.yaml:26: systems.0.facts: duplicate fact id "reel"'],
  ['[keyed-inbox]', '[inbox]', '1.yaml:21: systems.0.designs.0: Invalid type: Expected ("at-most-once" |'],
  ['[kafka-protocol]', '[kafka]', '1.yaml:22: systems.0.traits.0: Invalid type'],
  ['source.lease: {', 'lease: {', '1.yaml:24: systems.0.settingNames.lease: unknown input "lease"'],
  ['[webhook-retries]', '[retries]', '1.yaml:25: systems.0.options.0: Invalid type'],
  ['value: queue', 'value: heap', '1.yaml:3: systems.0.defaults.source.0.0: "heap" is not a value of source.kind'],
  ['hop3: left', 'hop3: gone', '1.yaml:6: systems.0.hops.hop3: Invalid type'],
  ['costs: []', 'limits: []', '1.yaml:20: Map keys must be unique'],
  ['*queue', '*queues', /^1\.yaml: .*Unresolved alias.*queues/],
])('rejects %j changed to %j, with its place', (right, wrong, message) => {
  expect(() => read(valid.replace(right, wrong))).toThrow(message);
});

test('rejects an id that another file has', () => {
  expect(() => read(valid, valid)).toThrow('2.yaml:8: systems.0.id: duplicate id "tape", first used in 1.yaml');
});

test.each([
  ['manual: {}', 'sources.yaml:1: manual: needs a title or a url'],
  ['manual:\n  url: tape', 'sources.yaml:2: manual.url: Invalid URL'],
])('rejects the source %j', (text, message) => {
  expect(() => readSources({ name: 'sources.yaml', text })).toThrow(message);
});
