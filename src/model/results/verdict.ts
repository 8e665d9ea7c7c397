import * as v from 'valibot';
import { described, flag, number, type Shape, text, texts } from './fields.ts';

/** In a `Plan`, its texts are templates. */
export type Requirement = Shape<typeof requirement>;
export const requirement = v.object({
  id: text,
  kind: described(
    v.picklist(['condition', 'guarantee', 'delay', 'capacity', 'rule']),
    'A condition of the design, the extent of its guarantee, a delay that it must cover, a capacity, or another rule that has a finding.',
  ),
  state: described(
    v.picklist(['met', 'broken', 'open']),
    'An open requirement rests on an assumption, an unknown value or a code review. It never causes a failure.',
  ),
  text: described(text, 'What must hold.'),
  inputs: described(texts, 'The inputs that settle it.'),
  problem: v.exactOptional(described(text, 'How the profile, or an assumed value, contradicts it.')),
  risk: v.exactOptional(described(text, 'How messages are then lost or applied twice, however long the window is.')),
  limit: v.exactOptional(described(text, 'Of an open requirement: its sentence in the summary, without a period.')),
  action: v.exactOptional(described(flag, 'Present if the limit is a step. Otherwise it is a fact under "Safe if".')),
  seconds: v.exactOptional(described(number, 'Of a delay: the longest that is safe.')),
  minor: v.exactOptional(
    described(flag, 'Present if the limit is much the same for every service, or rarely reached.'),
  ),
  rule: v.exactOptional(described(text, 'The rule of its finding. A broken requirement always has one.')),
  level: v.exactOptional(described(v.picklist(['warning', 'failure']), 'The level of that finding, if it is no note.')),
  accepted: v.exactOptional(described(flag, 'Present if the profile accepts that finding.')),
});

/** Whether the selected design is safe, and what that rests on. */
export type Verdict = Shape<typeof verdict>;
export const verdict = v.object({
  safe: described(
    flag,
    'Whether the summary has a tick: the design removes or tolerates every cause of duplicates, no requirement has a finding, and no missing throughput decides the choice.',
  ),
  requirements: v.array(requirement),
});
