import type { Plan } from '../results/plan.ts';
import { sampleProfile } from './sample.ts';
import { type Sampling, defaultSampling } from './ranges.ts';

/** Adds the results of sampling the range inputs. The rest of the plan keeps using their likely values. */
export function withUncertainty(plan: Plan, sampling: Sampling = defaultSampling): Plan {
  const uncertainty = sampleProfile(plan.profile, sampling, (figure) => plan.figures.has(figure));
  return uncertainty === undefined ? plan : { ...plan, uncertainty };
}
