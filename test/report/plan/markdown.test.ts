import { describe, expect, it } from 'vitest';
import { renderMarkdown } from '../../../src/report/note/design-note.ts';
import { codeSpan, markdownText } from '../../../src/report/markdown/blocks.ts';
import { emptyPlan, figure, figuresById, input, planFixture } from '../plan-fixture.ts';

describe('markdownText', () => {
  it.each([
    ['a|b', String.raw`a\|b`],
    ['<script>', '&lt;script>'],
    ['a &lt; b', 'a &amp;lt; b'],
    ['*bold* _it_ `code` ~~no~~', String.raw`\*bold\* \_it\_ \`code\` \~\~no\~\~`],
    ['[text](link)', String.raw`\[text\](link)`],
    ['two\n\nlines\tand a tab', 'two lines and a tab'],
    ['# no heading', String.raw`\# no heading`],
    ['- no list', String.raw`\- no list`],
    ['1. no list', String.raw`1\. no list`],
    ['> no quotation', String.raw`\> no quotation`],
    ['---', String.raw`\---`],
    ['--throughput 0.05% # 12 a@ b', '--throughput 0.05% # 12 a@ b'],
    ['@octocat, a@b.example', '@&#8203;octocat, a@&#8203;b.example'],
    ['http://a.example www.a.example', 'http:&#8203;//a.example www&#8203;.a.example'],
    ['#12, GH-5, !7', '#&#8203;12, GH-&#8203;5, !&#8203;7'],
  ])('shows %j as it is', (text, escaped) => {
    expect(markdownText(text)).toBe(escaped);
  });
});

it('keeps spaces outside emphasis', () => {
  expect(markdownText([{ strong: '✓ ' }, '7 d'])).toBe('**✓** 7 d');
});

describe('codeSpan', () => {
  it('keeps a cell border inside a cell', () => {
    expect(codeSpan('a | b')).toBe(String.raw`\`a \| b\``.replaceAll('\\`', '`'));
  });
});

describe('the Markdown report', () => {
  const full = { full: true };

  it('looks like this', () => {
    expect(renderMarkdown(planFixture(), undefined, full)).toMatchSnapshot();
  });

  it('has as many cells in each row of a table as in its header', () => {
    const plan = planFixture();
    const inputs = new Map([['effect.system', input('effect.system', 'a|b <i> `c`', 'a|b')]]);
    const figures = figuresById([figure('brand.new', 1, 'msg', { label: 'a|b', expression: 'a | b', source: '|' })]);
    const report = renderMarkdown({ ...plan, profile: { name: 'a|b', inputs }, figures }, undefined, full);
    for (const table of report.split('\n\n').filter((part) => part.startsWith('|'))) {
      const borders = table.split('\n').map((row) => row.match(/(?<!\\)\|/g)?.length);
      expect(new Set(borders).size, table).toBe(1);
    }
    expect(report.replace(/^```yaml\n.*?^```$/ms, '')).not.toContain('<i>');
  });

  it('gives the answer first and folds everything else away', () => {
    const report = renderMarkdown(planFixture(), undefined, full);
    const [answer = ''] = report.split('<details>');
    expect(answer).toMatch(/\*\*Failure:\*\* .*→ \*\*Recommended: .*In one transaction: update the offset/s);
    expect(answer.replace('### Details', '').trim()).toBe(renderMarkdown(planFixture()).trim());
    const folded = [...report.matchAll(/<details>\n<summary>(.*)<\/summary>\n\n/g)].map(([, title]) => title);
    expect(folded).toEqual(expect.arrayContaining(['Inputs', 'Alternatives', 'Findings', 'Delays']));
    expect(report.match(/<\/details>/g)).toHaveLength(folded.length);
  });

  it('leaves out every section whose figures are all absent', () => {
    const titles = renderMarkdown(emptyPlan(), undefined, full).match(/^## .*|<summary>.*/gm);
    expect(titles).toEqual(['## Deduplication plan', '<summary>Findings</summary>']);
  });
});
