import type { FigureId } from '../../generated/ids.ts';
import { deliversOnce } from '../delivery/loss.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { unhandledCauses } from '../recommend/guarantee.ts';
import type { Risk } from '../results/protection.ts';
import type { Requirement } from '../results/verdict.ts';
import { findRisk } from '../rules/catalogue.ts';
import { crashLoses, isHarmful, isKnownZero, type RuleRisk } from '../rules/rule.ts';

const causeFigures: Readonly<Record<string, FigureId>> = {
  redeliveries: 'duplicates.hop2',
  'producer retries': 'duplicates.producerRetry',
  'upstream resends': 'duplicates.upstreamResend',
  'outbox relay resends': 'duplicates.outboxRelay',
};

/** What a design leaves by construction. */
function listDesignRisks({ profile }: DesignContext, design: Design): readonly RuleRisk[] {
  if (publishesOnly(profile)) return [];
  const risks: RuleRisk[] = [];
  if (design === designs.atMostOnce) risks.push(crashLoses);
  if (hasSeparateKeys(profile, design))
    risks.push({ text: 'a crash can lose or repeat an effect', count: 'inbox.atRiskPerDay' });
  if (toleratesDuplicates(profile)) return risks;
  if (hasTable(design, 'claims') && !deliversOnce(profile))
    risks.push({ text: 'a crash can repeat an effect', count: 'claim.repeatedPerDay' });
  for (const cause of unhandledCauses(profile, design)) {
    const count = causeFigures[cause];
    risks.push({ text: `${cause} are applied twice`, ...(count !== undefined && { count }) });
  }
  return risks;
}

/** The ways in which messages are lost or applied twice, apart from duplicates that arrive after the window. */
export function listRisks(
  context: DesignContext,
  design: Design,
  requirements: readonly Requirement[],
): readonly Risk[] {
  if (!isHarmful(context.profile)) return [];
  const measure = ({ text, count, isIncident }: RuleRisk, isOfGuarantee: boolean): Risk => {
    const messages = (count && context.value(count)) ?? 0;
    return { text, ...(messages > 0 && { messages }), unit: isIncident ? 'msg' : 'msg/day', isOfGuarantee };
  };
  const ofDesign = listDesignRisks(context, design)
    .filter(({ count = '' }) => !isKnownZero(context, count))
    .map((risk) => measure(risk, risk !== crashLoses));
  const ofVerdict = requirements.flatMap(({ id, rule = id, level, risk: text }) => {
    if (text === undefined) return [];
    const risk = findRisk(rule) ?? { text };
    return { ...measure(risk, false), ...(level === 'failure' && !risk.isIncident && { failure: rule }) };
  });
  return [...new Map([...ofDesign, ...ofVerdict].map((risk) => [risk.text, risk])).values()];
}
