import { describe, expect, it } from 'vitest';
import { presetNames, profileSources } from '../../../src/files/profile-files.ts';
import { designs } from '../../../src/model/designs/index.ts';
import { design } from '../../../src/model/inputs/design.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { renderMermaid } from '../../../src/report/diagram/mermaid.ts';
import { listSubjects } from '../../../src/report/diagram/subjects.ts';
import { renderRegions } from '../../../src/report/html/regions.ts';
import { renderMarkdown } from '../../../src/report/note/design-note.ts';

function planWith(values: Record<string, string>, preset?: string): Plan {
  const flags = Object.entries(values).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ flags, ...(preset !== undefined && { preset }) }, profileSources(process.cwd())));
}

const ledger = (values: Record<string, string> = {}): Plan => planWith(values, 'payments-ledger');
const hopsOf = (planned: Plan): string[] => renderMarkdown(planned).match(/^ {2}\w+Hop.*/gm) ?? [];

describe('the message flow', () => {
  it('shows the duplicates on the producer and consumer sides, and what removes them', () => {
    const [publish, deliver, apply] = hopsOf(ledger());
    expect(publish).toMatch(/86,400 msg\/day<br><i>Removed by idempotent producer.* broker$/);
    expect(deliver).toMatch(/100,000 msg\/day<br><i>Removed by stored offsets.* consumer$/);
    expect(apply).toContain('<b>none, if the conditions hold');
  });

  it("shows what the user's design lets through", () => {
    const [publish, , apply] = hopsOf(ledger({ design: 'stored-offsets-only' }));
    expect(publish).toContain('86,400 msg/day<br><i>Not removed');
    expect(apply).toContain('86,400 msg/day');
  });

  it('does not show an unknown rate as zero', () => {
    const hops = hopsOf(planWith({ 'workload.throughput': '2000/s', design: 'at-least-once' }));
    expect(hops.slice(0, 3).filter((hop) => hop.includes('<b>unknown</b>'))).toHaveLength(3);
  });

  it('attributes removed duplicates to the claims, and not to a provider without idempotency keys', () => {
    const [, deliver, outcome] = hopsOf(ledger({ 'effect.kind': 'external-call' }));
    expect(deliver).toContain('Removed by claimed keys');
    expect(outcome).toContain('An effect that a crash interrupts is repeated');
  });

  it.each(design.design.choices)('includes --design %s unless it is impossible', (choice) => {
    for (const preset of ['payments-ledger', 'outbox-relay', 'sqs-fifo-to-dynamodb']) {
      const planned = planWith({ design: choice }, preset);
      const isDrawn = listSubjects(planned).some(({ verdict }) => verdict.name === planned.selected.name);
      expect(isDrawn, preset).toBe(planned.review?.verdict !== 'impossible');
    }
  });

  it('can identify every design by its name', () => {
    const names = Object.values(designs).map(({ name }) => name);
    expect([...new Set(names)]).toEqual(names);
  });

  it('escapes Mermaid syntax in labels', () => {
    const chart = renderMermaid([{ id: 'broker', title: 'Broker', details: ['a"]\n`<i>|#'] }]);
    expect(chart).toContain('broker["<b>Broker</b><br>a#34;#93; #96;#60;i#62;#124;#35;"]');
  });
});

it('does not advertise zero missed duplicates for a design whose conditions fail', () => {
  const { text } = renderRegions(ledger({ 'inbox.window': '1 d' })).answer;
  expect(text.replaceAll(/<(?!tr)[^>]*>/g, '')).toMatch(/your 1 d, an inbox misses older replays/);
});

it('has the failure of the reviewed design, and the steps of the recommended one as tasks', () => {
  const planned = ledger({ design: 'time-partitioned-inbox', 'inbox.window': '1 d', 'producer.stableEventTime': 'no' });
  const note = renderMarkdown(planned);
  const tasks = note.match(/^- \[.\] .*/gm) ?? [];
  expect(new Set(tasks).size).toBe(tasks.length);
  expect(tasks).toContain('- [ ] **Consumer:** Process each partition in order.');
  expect(tasks).toContain('- [ ] Consumers do not fail over to another cluster.');
  expect(note).toMatch(/\*\*Failure:\*\* .*1 d/);
});

it('draws the reviewed design, and lists what the recommended one does differently', () => {
  const report = renderMarkdown(ledger({ design: 'time-partitioned-inbox', 'producer.stableEventTime': 'no' }));
  expect(report.match(/```mermaid/g)).toHaveLength(1);
  const differences = report.split('\n```\n\n')[1]?.split('\n\n').slice(0, 2).join('\n');
  expect(differences).toMatch(/^\*\*Recommended, with the fix: stored offsets/);
  expect(differences).toMatch(/^- \*\*Rebalance.*Removed by stored offsets\.$/m);
  expect(differences).not.toContain('86,400');
});

it.each(presetNames())('%s has complete diagrams', (preset) => {
  const planned = planWith({}, preset);
  const parts = renderRegions(planned);
  for (const { text } of [parts.answer, parts.flow, parts.timeline, parts['size-chart'], parts.brief]) {
    expect(text).not.toMatch(/NaN|Infinity|undefined|n\/a|[{}]|throughputLow/);
  }
  expect(renderMarkdown(planned)).toContain('```mermaid');
});
