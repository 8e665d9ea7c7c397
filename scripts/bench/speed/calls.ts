// What the benchmark runs in a program that imports the library, or the code of the calculator.
import type * as library from '../../../src/index.ts';
import type { replan } from '../../../src/page/replan.ts';
import type { renderRegions } from '../../../src/report/html/regions.ts';
import { addRanges, doubleRate, printProfile, type Service, writeRepository } from './inputs.ts';

type Library = typeof library;

export interface Calculator extends Pick<Library, 'loadProfile'> {
  readonly replan: typeof replan;
  readonly renderRegions: typeof renderRegions;
}

/** Prepares what a program needs for these services, and returns the work to time. */
type Call<Module> = (module: Module, services: readonly Service[]) => () => unknown;

const load = ({ loadProfile }: Pick<Library, 'loadProfile'>, service: Service): library.Profile =>
  loadProfile({ text: printProfile(service) });

const planOf = (api: Library, service: Service): library.Plan => api.plan(load(api, service));

/** Loading and planning are timed with each function, because a plan defers work to whatever reads it first. */
const forEach =
  <Module>(call: (module: Module, service: Service) => unknown): Call<Module> =>
  (module, services) =>
  async () => {
    for (const service of services) await call(module, service);
  };

const sampling = { samples: 100, seed: 1 };

export const libraryCalls: Readonly<Record<Exclude<keyof Library, 'InputError' | 'version'>, Call<Library>>> = {
  loadProfile: forEach(load),
  plan: forEach(planOf),
  summarize: forEach((api, service) => api.summarize(planOf(api, service))),
  renderText: forEach((api, service) => api.renderText(planOf(api, service))),
  renderJson: forEach((api, service) => api.renderJson(planOf(api, service))),
  planDocument: forEach((api, service) => api.planDocument(planOf(api, service), api.version)),
  renderMarkdown: forEach((api, service) => api.renderMarkdown(planOf(api, service))),
  renderHtml: forEach((api, service) => api.renderHtml(planOf(api, service))),
  renderDdl: forEach((api, service) => api.renderDdl(planOf(api, service))),
  renderDdlFiles: forEach((api, service) => api.renderDdlFiles(planOf(api, service))),
  explain: forEach((api, service) => api.explain(planOf(api, service), 'size')),
  planJsonSchema: forEach((api) => api.planJsonSchema()),
  check: forEach((api, service) => api.check(planOf(api, service), { budgets: ['size <= 50 GB'] })),
  diff: forEach((api, service) => api.diff(planOf(api, service), planOf(api, doubleRate(service)))),
  solve: forEach((api, service) => api.solve(load(api, service), 'window', 'inbox.bytes <= 50 GB')),
  sweep: forEach((api, service) =>
    api.sweep(load(api, service), { vary: [{ input: 'throughput', range: '10..20000/s', steps: 5 }] }),
  ),
  withUncertainty: forEach((api, service) => api.withUncertainty(planOf(api, addRanges(service)), sampling)),
  sensitivityOf: forEach((api, service) => api.sensitivityOf(load(api, addRanges(service)), ['size'], sampling)),
  readSettings: (api, services) => {
    const paths = [writeRepository('.', 100 * services.length)];
    return () => api.readSettings(paths);
  },
};

/** Plans with a changed field and renders the page. The browser's layout and painting are not included. */
export const editCalculator: Call<Calculator> = forEach((page, service) => {
  const changes = new Map([['workload.throughput', doubleRate(service)['workload.throughput'] ?? '']]);
  const result = page.replan({ profile: load(page, service), sampling: undefined, markdown: undefined }, { changes });
  if (!result.ok) throw new Error(result.faults.map(({ message }) => message).join('\n'));
  page.renderRegions(result.plan);
});
