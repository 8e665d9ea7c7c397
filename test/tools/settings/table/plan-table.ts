import { loadProfile, readSetArgument } from '../../../../src/profile/index.ts';
import { profileSources } from '../../../../src/files/profile-files.ts';
import { FileCache } from '../../../../src/tools/settings/files/settings-files.ts';
import { readSettingsSources } from '../../../../src/tools/settings/files/settings-sources.ts';
import { plan } from '../../../../src/model/plan/plan.ts';
import { fillTemplate } from '../../../../src/report/template.ts';
import { folderWith } from '../../../cli/folder.ts';

/** Plans from a database URL or from files, with `--set` values. */
export async function planTable(
  source: string | Record<string, string>,
  set: readonly string[] = [],
  tables: readonly string[] = [],
  store?: string,
) {
  const cwd = folderWith(typeof source === 'string' ? {} : source);
  const filesRead = new Set<string>();
  const { reading, tableNotes, skipNotes } = await readSettingsSources([typeof source === 'string' ? source : '.'], {
    cwd,
    env: {},
    cache: new FileCache(),
    filesRead,
    tables,
    store,
  });
  const flags = [...(reading.layer.has('workload.throughput') ? [] : ['workload.throughput=1000/s']), ...set].map(
    readSetArgument,
  );
  const result = plan(loadProfile({ settings: reading.layer, flags }, profileSources(cwd, filesRead)));
  const findings = result.findings.filter(({ rule }) => rule.startsWith('table.') && rule !== 'table.message-key');
  return {
    reading,
    plan: result,
    notes: [...tableNotes, ...skipNotes].join('\n'),
    value: (path: string) => reading.values.find(({ input }) => input === path)?.value,
    figure: (id: string) => result.figures.get(id)?.value ?? Number.NaN,
    findings: Object.fromEntries(findings.map(({ rule, message }) => [rule, fillTemplate(message, result)])),
  };
}
