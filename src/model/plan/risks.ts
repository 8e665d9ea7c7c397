import { deliversOnce } from '../delivery/loss.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { unhandledCauses } from '../recommend/guarantee.ts';
import type { Risk } from '../results/protection.ts';
import { rules } from '../rules/index.ts';
import { isHarmful, type RuleContext, runRule } from '../rules/rule.ts';

/** A clause, and the metric with its messages, by default per day. */
type RiskKind = readonly [text: string, figure?: string, unit?: Risk['unit']];

const crashLoses: RiskKind = ['a crash loses messages', 'loss.atMostOnce'];

const causeFigures: Readonly<Record<string, string>> = {
  redeliveries: 'duplicates.hop2',
  'producer retries': 'duplicates.producerRetry',
  'upstream resends': 'duplicates.upstreamResend',
  'outbox relay resends': 'duplicates.outboxRelay',
};

/** The rules whose findings mean lost or repeated messages, whatever the design is. */
const ruleRisks: ReadonlyMap<string, RiskKind> = new Map([
  ['inbox.check-then-apply', ['overlapping deliveries are applied twice']],
  ['inbox.marker-before-effect', crashLoses],
  ['inbox.marker-after-effect', ['a crash repeats effects that have no key yet', 'duplicates.hop2']],
  ['progress.auto-commit-hands-off', crashLoses],
  ['progress.on-receipt', crashLoses],
  ['delivery.not-retried', ['a failed delivery is lost', 'loss.notRetried']],
  ['outage.exceeds-retries', ["an outage outlasts the sender's retries", 'loss.outage', 'msg']],
]);

/** The ways in which messages are lost or applied twice, apart from duplicates that arrive after the window. */
export function listRisks(context: RuleContext, design: Design): readonly Risk[] {
  if (!isHarmful(context.profile) || publishesOnly(context.profile)) return [];
  const ofRules = rules.flatMap((rule) => {
    const kind = ruleRisks.get(rule.id);
    return kind === undefined || runRule(rule, context) === undefined ? [] : [kind];
  });
  return [...new Set([...listDesignRisks(context, design), ...ofRules])].flatMap((kind) => {
    const [text, figure = '', unit = 'msg/day'] = kind;
    const messages = context.value(figure);
    const isOfGuarantee = kind !== crashLoses && !ofRules.includes(kind);
    return messages === 0 ? [] : { text, ...(messages !== undefined && { messages }), unit, isOfGuarantee };
  });
}

function listDesignRisks({ profile }: DesignContext, design: Design): readonly RiskKind[] {
  const kinds: RiskKind[] = [];
  if (design === designs.atMostOnce) kinds.push(crashLoses);
  if (hasSeparateKeys(profile, design)) kinds.push(['a crash can lose or repeat an effect', 'inbox.atRiskPerDay']);
  if (toleratesDuplicates(profile)) return kinds;
  if (hasTable(design, 'claims') && !deliversOnce(profile))
    kinds.push(['a crash can repeat an effect', 'claim.repeatedPerDay']);
  for (const cause of unhandledCauses(profile, design))
    kinds.push([`${cause} are applied twice`, causeFigures[cause] ?? '']);
  return kinds;
}
