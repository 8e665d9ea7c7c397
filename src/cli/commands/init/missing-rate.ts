import { planAtRate } from '../../../model/explore.ts';
import { plan } from '../../../model/index.ts';
import type { Profile } from '../../../model/inputs.ts';
import { answerOf } from '../../../report/answer/index.ts';
import type { Statement } from '../../../report/answer/parts.ts';
import { renderAnswer, renderNext } from '../../../report/plan/text.ts';
import type { Layout } from '../../../report/text/wrap.ts';

/** In messages per second, from a small service to one beyond any single database. */
const trialRates = [1, 100, 10_000, 1_000_000];

const rateNeeded: Statement = {
  kind: 'statement',
  topic: 'design',
  mark: '→',
  sentences: ['The message rate is needed to recommend a design and to size it. An estimate is enough.'],
};

/**
 * Renders the summary of a profile that has no message rate. If the recommended design depends on the rate, the summary
 * shows only the profile's problems and asks for the rate. `command` is the command line that the user should run next.
 */
export function renderWithoutRate(profile: Profile, command: string, layout: Layout): string {
  const planned = plan(profile, { details: false });
  const answer = answerOf(planned);
  const isSameAtAnyRate = trialRates.every(
    (rate) => planAtRate(planned, rate).recommendation.key === planned.recommendation.key,
  );
  const parts = isSameAtAnyRate
    ? answer.parts
    : [...answer.parts.filter(({ topic }) => topic === 'problem'), rateNeeded];
  const next = [
    'Next: add your rate to the profile, such as ',
    { code: 'throughput: 2000/s' },
    ', and run ',
    { code: command },
    '.',
  ];
  const { name, workload } = answer;
  return `${[...renderAnswer({ name, workload, parts }, layout), '', ...renderNext({ text: next }, layout)].join('\n')}\n`;
}
