import { expect, it } from 'vitest';
import { plan } from '../../src/model/plan/plan.ts';
import { profileSources } from '../../src/files/profile-files.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { html, scriptData, textHtml } from '../../src/report/html/markup.ts';
import { fillRounded, templateText } from '../../src/report/template.ts';

const planned = plan(loadProfile({ preset: 'payments-ledger' }, profileSources(process.cwd())));

/** What a reader sees of HTML. */
const wordsIn = (text: string): string =>
  text
    .replaceAll(/<[^>]+>/g, '')
    .replaceAll('&lt;', '<')
    .replaceAll('&#39;', "'")
    .replaceAll('&quot;', '"');

it('text is escaped, HTML is not escaped twice, and undefined is omitted', () => {
  const inner = html`<b>${'<&>"\''}</b>`;
  expect(html`<p title="${'"'}">${inner}${undefined}${[inner]}${3}</p>`.text).toBe(
    '<p title="&quot;"><b>&lt;&amp;&gt;&quot;&#39;</b><b>&lt;&amp;&gt;&quot;&#39;</b>3</p>',
  );
});

it('embedded JSON cannot close its script element', () => {
  const data = { text: '</script><!-- \u2028' };
  expect(scriptData(data).text).not.toContain('<');
  expect(JSON.parse(scriptData(data).text)).toEqual(data);
});

it.each([
  'The inbox ({inbox.rows}, {inbox.bytes}): {inbox.window}.',
  '{inbox.rows}{inbox.bytes} ({nothing}) (',
  '(): no numbers',
])('a sentence with linked numbers has the same text as the plain sentence: %s', (template) => {
  expect(wordsIn(textHtml(planned, templateText(template, planned)).text)).toBe(fillRounded(template, planned));
});

it('the numbers in a sentence link to their formulas', () => {
  const reason = planned.recommendation.reasons[0] ?? '';
  expect(textHtml(planned, templateText(reason, planned)).text).toContain('data-explain="inbox.coveringRows"');
});
