import { once } from '../evaluation/once.ts';
import { readHeadline } from '../plan/headline.ts';
import { headlineIds } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import { type SampleScope, sampleProfile } from './sample.ts';
import { type Sampling, defaultSampling } from './ranges.ts';

function addSamples(plan: Plan, sampling: Sampling, scope: SampleScope): Plan {
  const uncertainty = sampleProfile(plan.profile, sampling, scope);
  return uncertainty === undefined ? plan : { ...plan, uncertainty };
}

/** Adds the results of sampling the range inputs. The rest of the plan keeps using their likely values. */
export const withUncertainty = (plan: Plan, sampling: Sampling = defaultSampling): Plan =>
  addSamples(plan, sampling, { isWanted: (id) => plan.figures.has(id) });

/** Like `withUncertainty`, for any format but JSON, which alone has the percentiles of every metric. */
export function withHeadlineRanges(plan: Plan, sampling = defaultSampling, countsFindings = true): Plan {
  const metrics = once(() => {
    const headline = readHeadline(plan);
    return headlineIds.flatMap((id) => headline[id]?.metrics ?? []);
  });
  return addSamples(plan, sampling, {
    isWanted: (id) => plan.figures.has(id) && metrics().includes(id),
    countsFindings,
  });
}
