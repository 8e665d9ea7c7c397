import { profileSources } from '../../../src/files/profile-files.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Profile } from '../../../src/model/inputs/profile.ts';
import { loadProfile } from '../../../src/profile/index.ts';

export type Given = Readonly<Record<string, string>>;

const workload: Given = {
  'workload.throughput': '2000 msg/s',
  'source.partitions': '24',
  'inbox.window': '7 d',
  'producer.upstreamHorizon': '10 min',
};

/** The worked example without duplicates, with further inputs and the text of a price file. */
export function loadExample(given: Given, prices?: string): Profile {
  const all = { ...workload, ...given, ...(prices !== undefined && { 'cost.prices': 'prices.yaml' }) };
  const flags = Object.entries(all).map(([path, text]) => ({ flag: '--set', path, text }));
  return loadProfile({ flags }, { ...profileSources('.'), file: (name) => ({ name, text: prices ?? '' }) });
}

export const planOn = (service: string, given: Given = {}, prices?: string): Plan =>
  plan(loadExample({ 'cost.service': service, ...given }, prices), { unused: false });

export const valueOf = ({ figures }: Plan, id = 'cost.monthly'): number => figures.get(id)?.value ?? Number.NaN;

export const inbox: Given = { design: 'inbox-table' };
export const flatInbox: Given = { ...inbox, 'inbox.rowSize': '120 B', 'inbox.key.order': 'ascending' };
