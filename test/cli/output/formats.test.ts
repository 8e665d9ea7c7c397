import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { listFormatNames, loadRenderer } from '../../../src/cli/output/formats.ts';
import { planFixture } from '../../report/plan-fixture.ts';

const layout = { width: 80, color: new Chalk({ level: 0 }), version: '1.2.3' };

it.each(listFormatNames('plan'))('%s renders a plan deterministically, ending with one line break', async (name) => {
  const render = await loadRenderer('plan', name);
  const document = { plan: planFixture(), gate: undefined, full: false };
  const text = await render(document, layout);
  expect(text).toMatch(/\S\n$/);
  expect(await render(document, layout)).toBe(text);
});
