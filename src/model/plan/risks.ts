import { duplicateCauses } from '../delivery/delays.ts';
import { deliversOnce } from '../delivery/loss.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { repeatsLaterCall } from '../designs/second-effect.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { flag, type Profile } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { unhandledCauses, losesWritesInFailover } from '../recommend/guarantee.ts';
import type { Risk } from '../results/protection.ts';
import type { Requirement } from '../results/verdict.ts';
import { findRisk } from '../rules/catalogue.ts';
import { readRisk, type RiskDeclaration } from '../rules/risks.ts';
import { isHarmful, isKnownZero } from '../rules/rule.ts';

const crashLoses = readRisk('crash-loses');

/** What a design leaves by construction. */
function listDesignRisks({ profile }: DesignContext, design: Design): readonly RiskDeclaration[] {
  if (publishesOnly(profile)) return [];
  const risks: RiskDeclaration[] = [];
  if (design === designs.atMostOnce) risks.push(crashLoses);
  if (hasSeparateKeys(profile, design)) risks.push(readRisk('separate-keys'));
  if (toleratesDuplicates(profile)) return risks;
  if ((hasTable(design, 'claims') && !deliversOnce(profile)) || repeatsLaterCall(profile))
    risks.push(readRisk('interrupted-claim'));
  for (const cause of unhandledCauses(profile, design)) {
    const { words, count } = duplicateCauses[cause];
    risks.push({ id: `unhandled.${cause}`, text: `${words} are applied twice`, count });
  }
  return risks;
}

/** On a broker that has no dead-letter queues, a delivery limit would protect no message. */
const skipsDeadLetters = (profile: Profile): boolean =>
  flag(profile, 'source.redeliversForever') === true && !hasTrait(profile, 'source', 'no-dead-letter-queue');

/** The ways in which messages are lost or applied twice, apart from duplicates that arrive after the window. */
export function listRisks(
  context: DesignContext,
  design: Design,
  requirements: readonly Requirement[],
): readonly Risk[] {
  if (!isHarmful(context.profile)) return [];
  const measure = (
    { id, text, count, isIncident, partOf, limitedBy }: RiskDeclaration,
    isOfGuarantee: boolean,
  ): Risk => {
    const messages = (count && context.value(count)) ?? 0;
    const unit = isIncident ? 'msg' : 'msg/day';
    return {
      id,
      text,
      ...(messages > 0 && { messages }),
      unit,
      isOfGuarantee,
      ...(partOf && { partOf }),
      ...(limitedBy && { limitedBy }),
    };
  };
  const ofDesign = listDesignRisks(context, design)
    .filter(({ count = '' }) => !isKnownZero(context, count))
    .map((risk) => measure(risk, risk !== crashLoses));
  const ofVerdict = requirements.flatMap(({ id, rule = id, level, risk: text }) => {
    if (text === undefined) return [];
    const risk = findRisk(rule) ?? { id: `requirement.${id}`, text };
    return {
      ...measure(risk, false),
      rules: [rule],
      ...(level === 'failure' && !risk.isIncident && { failure: rule }),
    };
  });
  const ofQueue = [
    ...(skipsDeadLetters(context.profile) ? [readRisk('no-delivery-limit')] : []),
    ...(losesWritesInFailover(context.profile) ? [readRisk('failover-loses')] : []),
  ].map((risk) => measure(risk, false));
  const byId = new Map<string, Risk>();
  for (const risk of [...ofDesign, ...ofQueue, ...ofVerdict]) {
    const { rules = [], failure } = byId.get(risk.id) ?? {};
    byId.set(risk.id, {
      ...(failure !== undefined && { failure }),
      ...risk,
      rules: [...new Set([...rules, ...(risk.rules ?? [])])],
    });
  }
  return [...byId.values()];
}
