import { readSettings } from './read-settings.ts';
import type { Files } from './write-files.ts';

export const writeChart = (config: string, values: string, others: Files = {}): Files => ({
  'Chart.yaml': 'apiVersion: v2\nname: orders\nversion: 1.0.0\n',
  'values.yaml': values,
  'templates/topic.yaml': `${topicHead}  config:\n    segment.bytes: 1048576\n${config.replaceAll(/^/gm, '    ')}\n`,
  ...others,
});

const topicHead = 'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: orders\nspec:\n';

/** The topic's `retention.ms` as we read it, or undefined if we take it to be absent. */
export async function readRetention(files: Files): Promise<number | 'not read' | undefined> {
  const { values, findings, faults } = await readSettings(
    Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) })),
  );
  if (faults.length > 0 || findings.some(({ rule }) => rule === 'settings.not-read')) return 'not read';
  const read = values.find(({ input, isDefault }) => input === 'source.retention' && !isDefault);
  return read && Math.round(Number(read.value) * 1e6) / 1000;
}

const either = (condition: string): string =>
  `{{- if ${condition} }}\nretention.ms: 7000\n{{- else }}\nretention.ms: 9000\n{{- end }}`;
const withDefault = 'retention.ms: {{ .Values.ms | default "7000" }}';
const guarded = (open: string): string => `{{- ${open} }}\nretention.ms: 7000\n{{- end }}`;
const topic = (ms: number): string => `${topicHead}  config:\n    retention.ms: ${ms}\n`;
const template = (text: string, values: string): Files => writeChart('', values, { 'templates/topic.yaml': text });

/** Charts with the retention that Helm renders. The full run checks these values against Helm. */
export const commonCharts: readonly (readonly [name: string, files: Files, retention: number | undefined])[] = [
  ['if on true', writeChart(either('.Values.a'), 'a: true'), 7000],
  ['if on false', writeChart(either('.Values.a'), 'a: false'), 9000],
  ['if on a quoted false', writeChart(either('.Values.a'), 'a: "false"'), 7000],
  ['if on a missing value', writeChart(either('.Values.a'), 'b: 1'), 9000],
  ['if on an empty list', writeChart(either('.Values.a'), 'a: []'), 9000],
  ['if on a nested value', writeChart(either('$.Values.a.b'), 'a: { b: 1 }'), 7000],
  ['if not', writeChart(either('not .Values.a'), 'a: true'), 9000],
  ['if eq', writeChart(either('eq .Values.a "prod"'), 'a: prod'), 7000],
  ['if and', writeChart(either('and .Values.a (not .Values.b)'), 'a: 1\nb: 1'), 9000],
  ['if in production', writeChart(either('.Values.a'), 'a: false', { 'values-prod.yaml': 'a: true' }), 7000],
  [
    'shared values',
    writeChart(withDefault, 'ms: 1', { 'values-common.yaml': 'ms: 9000', 'values-prod.yaml': 'a: 1' }),
    9000,
  ],
  [
    'production over shared values',
    writeChart(withDefault, '', { 'values-common.yaml': 'ms: 1', 'values-prod.yaml': 'ms: 9000' }),
    9000,
  ],
  ['a false if without else', writeChart(guarded('if .Values.a'), 'a: false'), undefined],
  ['with on an empty value', writeChart(guarded('with .Values.a'), 'a: ""'), undefined],
  ['an unused define', writeChart(guarded('define "x"'), ''), undefined],
  ['else if', writeChart(either('.Values.a }}\nretention.ms: 5000\n{{- else if .Values.b'), 'b: true'), 7000],
  ['if within a line', writeChart('retention.ms: {{ if .Values.a }}"7000"{{ else }}"9000"{{ end }}', 'a: 0'), 9000],
  ['default of an empty string', writeChart(withDefault, 'ms: ""'), 7000],
  ['default of null', writeChart(withDefault, 'ms: null'), 7000],
  ['default of 0', writeChart(withDefault, 'ms: 0'), 7000],
  ['default of false', writeChart(withDefault, 'ms: false'), 7000],
  ['default of a set value', writeChart(withDefault, 'ms: 2592000000'), 2_592_000_000],
  ['default of null in production', writeChart(withDefault, 'ms: 9000', { 'values-prod.yaml': 'ms: null' }), 7000],
  ['default from another value', writeChart('retention.ms: {{ default .Values.b .Values.a }}', 'b: 9000'), 9000],
  ['default after quote', writeChart('retention.ms: {{ .Values.ms | quote | default 7000 }}', 'ms: 0'), 0],
  [
    'a merge key in the values',
    writeChart('retention.ms: {{ .Values.a.ms }}', 'b: &b { ms: 9000 }\na: { <<: *b, ms: 7000 }'),
    7000,
  ],
  [
    'an empty inserted block',
    writeChart('retention.ms: 7000\n{{- with .Values.a }}\n{{- toYaml . | nindent 4 }}\n{{- end }}', 'a: {}'),
    7000,
  ],
  ['a disabled topic', template(`{{- if .Values.a }}\n${topic(7000)}{{- end }}\n`, 'a: 0'), undefined],
  [
    'one of two topics',
    template(`{{- if .Values.a }}\n${topic(7000)}{{- else }}\n${topic(9000)}{{- end }}\n`, 'a: true'),
    7000,
  ],
];

const helper = { 'templates/_helpers.tpl': '{{- define "keep" -}}\nretention.ms: 9000\n{{- end }}' };

/** Charts whose retention only Helm can tell. */
export const rareCharts: readonly (readonly [name: string, files: Files])[] = [
  ['if on another function', writeChart(either('gt (int .Values.a) 3'), 'a: 5')],
  ['if on the release', writeChart(guarded('if .Release.IsUpgrade'), '')],
  ['if on an unquoted no', writeChart(either('.Values.a'), 'a: no')],
  [
    'an unknown if within a line',
    writeChart('retention.ms: {{ if .Release.IsUpgrade }}"7000"{{ else }}"9000"{{ end }}', ''),
  ],
  ['a value of with', writeChart('{{- with .Values.ms }}\nretention.ms: {{ . }}\n{{- end }}', 'ms: 9000')],
  [
    'keys from range',
    writeChart('{{- range $k, $v := .Values.a }}\n{{ $k }}: {{ $v }}\n{{- end }}', 'a: { retention.ms: 9000 }'),
  ],
  [
    'an inserted block',
    writeChart('retention.ms: 7000\n{{- toYaml .Values.a | nindent 4 }}', 'a: { retention.ms: 9000 }'),
  ],
  ['an included block', writeChart('{{- include "keep" . | nindent 4 }}', '', helper)],
  [
    'an inserted spec',
    template(`${topicHead}{{ toYaml .Values.a | indent 2 }}\n`, 'a: { config: { retention.ms: 9000 } }'),
  ],
  [
    'values of a region',
    writeChart(withDefault, 'ms: 1', { 'values-eu.yaml': 'ms: 9000', 'values-prod.yaml': 'a: 1' }),
  ],
  ['a number with a leading zero', writeChart('retention.ms: {{ .Values.ms }}', 'ms: 07000')],
  [
    'a merge key after an own key',
    writeChart('retention.ms: {{ .Values.a.ms }}', 'b: &b { ms: 9000 }\na: { ms: 7000, <<: *b }'),
  ],
  [
    'a value of the parent chart',
    {
      ...writeChart('', 'sub:\n  ms: 9000\n', { 'templates/topic.yaml': '' }),
      ...Object.fromEntries(
        Object.entries(writeChart(withDefault, '')).map(([name, text]) => [
          `charts/sub/${name}`,
          text.replace('name: orders\nversion', 'name: sub\nversion'),
        ]),
      ),
    },
  ],
];
