import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { bot, person } from './host.ts';
import { orders, Pipeline, safe, unsafe } from './pipeline.ts';
import { takeTurns } from '../sample-cases.ts';

const platforms = ['github', 'gitlab'] as const;

describe.each(platforms)('the %s template', (platform) => {
  // For the code that both platforms share.
  const shared = takeTurns(platform, platforms);

  it('fails a window that is too short, and updates its comment once that is fixed', async () => {
    const pipeline = await Pipeline.open(unsafe);
    const { code, log, junit } = await pipeline[platform]();
    expect(code, log).toBe(1);
    for (const report of [log, pipeline.comment]) expect(report).toContain('2 passed, 1 failed');
    expect(readFileSync(junit, 'utf8')).toMatch(/<testsuites [^>]*failures="1" errors="0"/);
    const [open = ''] = pipeline.comment.split('<details>');
    expect(open).toMatch(
      /✗ services\/orders.yaml\s+\*\*A delay is no longer covered.*Fix: .*window.not-covered.*`window` \(input\) \| 7 d \(default\) \| 1 d.*size.*cost/s,
    );
    expect(open).not.toMatch(/mail|reports/);

    pipeline.push(safe);
    expect(await pipeline[platform]()).toMatchObject({ code: 0 });
    expect(pipeline.comment).toContain('## Deduplication check: 3 passed\n');
    expect(pipeline.comment).toContain('`throughput` (input) | 400 msg/s | 420 msg/s');
  });

  shared('is silent while no plan differs, and updates its comment after a revert', async () => {
    const pipeline = await Pipeline.open({ README: 'Services', 'services/orders.yaml': `# Orders\n${orders}` });
    expect(await pipeline[platform]()).toMatchObject({ code: 0 });
    expect(pipeline.host.comments).toEqual([]);
    pipeline.push(unsafe);
    await pipeline[platform]();
    expect(pipeline.comment).toContain('1 failed');
    pipeline.push({ 'services/orders.yaml': orders });
    await pipeline[platform]();
    expect(pipeline.comment).toContain('No plan differs');
    expect(pipeline.comment).toContain(`Checked commit ${pipeline.sha('change')}`);
  });

  shared('comments on a change that only removes a budget', async () => {
    const pipeline = await Pipeline.open(
      { 'budgets.yaml': '- writes <= 9000/s' },
      { 'budgets.yaml': '- writes <= 9000/s\n- size <= 321 GB' },
    );
    await pipeline[platform]();
    expect(pipeline.comment.split('<details>')[0]).toContain('321 GB');
  });

  shared('keeps one comment after the list of profiles is edited', async () => {
    const pipeline = await Pipeline.open(unsafe);
    await pipeline[platform]();
    pipeline.push({});
    const profiles = 'services\n!services/orders.yaml';
    await pipeline[platform]({ profiles, DEDUP_PLANNER_PROFILES: profiles });
    expect(pipeline.comment).toContain('## Deduplication check: 2 passed\n');
  });

  shared('does not overwrite the comment of a later run', async () => {
    const pipeline = await Pipeline.open(unsafe);
    await pipeline[platform]();
    pipeline.push(safe);
    pipeline.run = 0;
    expect(await pipeline[platform]()).toMatchObject({ code: 0 });
    expect(pipeline.comment).toContain('1 failed');
  });

  shared('retries a server error without commenting twice', async () => {
    const pipeline = await Pipeline.open(safe);
    pipeline.host.outages.push('applied', 'lost');
    expect((await pipeline[platform]()).log).not.toContain('Could not comment');
    pipeline.push(unsafe);
    await pipeline[platform]();
    expect(pipeline.comment).toContain('1 failed');
    expect(pipeline.host.outages).toEqual([]);
  });

  shared('sends nothing until a short rate limit has ended', async () => {
    const pipeline = await Pipeline.open(unsafe);
    pipeline.host.limits.push([403, {}, { 'retry-after': '3' }]);
    await pipeline[platform]();
    const [first = 0, second = 0] = pipeline.host.requestTimes;
    expect(second - first).toBeGreaterThanOrEqual(3000);
    expect(pipeline.comment).toContain('1 failed');
  });

  shared.each([{ 'retry-after': '600' }, { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '9999999999' }])(
    'does not retry after %j',
    async (headers) => {
      const pipeline = await Pipeline.open(unsafe);
      pipeline.host.limits.push([429, {}, headers]);
      expect(await pipeline[platform]()).toMatchObject({ code: 1, log: expect.stringContaining('rate limit ends in') });
      expect(pipeline.host.requestTimes).toHaveLength(1);
    },
  );

  it('finds its comment on the third page, and leaves copies and other workflows alone', async () => {
    const pipeline = await Pipeline.open(safe);
    await pipeline[platform]();
    const { comments } = pipeline.host;
    comments.unshift(
      { author: person, body: pipeline.comment },
      { author: bot, body: `> ${pipeline.comment}` },
      ...Array.from({ length: 198 }, () => ({ author: person, body: 'Looks good.' })),
    );
    comments.push({ author: bot, body: 'Coverage: 90%' });
    const others = structuredClone(comments.toSpliced(200, 1));
    pipeline.push({ 'services/orders.yaml': `${orders}effect: { transactional: false }\n` });
    expect(await pipeline[platform]()).toMatchObject({ code: 1 });
    expect(comments[200]?.body).toContain('### ✗ services/orders.yaml\n\n**The guarantee is weaker');
    expect(comments.toSpliced(200, 1)).toEqual(others);
  });

  shared.each([
    [0, safe],
    [1, unsafe],
  ])('warns without write permission, and keeps exit code %i', async (code, change) => {
    const pipeline = await Pipeline.open(change);
    pipeline.host.rejectWith = 403;
    const log = expect.stringMatching(/warning.*Could not comment: POST \S+ returned 403/);
    expect(await pipeline[platform]()).toMatchObject({ code, log });
  });
});

describe('the GitLab job', () => {
  it('compares merged results with the target branch, and needs no token', async () => {
    const pipeline = await Pipeline.open(safe);
    const main = pipeline.sha('main');
    const { code, log } = await pipeline.gitlab(
      { CI_MERGE_REQUEST_TARGET_BRANCH_SHA: main, DEDUP_PLANNER_TOKEN: '' },
      'merge',
    );
    expect(code, log).toBe(0);
    expect(log).toContain(`Baseline: ${main}`);
    expect(log).not.toContain('Could not comment');
    expect(log).toMatch(/DEDUP_PLANNER_TOKEN is empty.*Protect variable/);
  });

  it('asks for a baseline in a tag pipeline', async () => {
    const pipeline = await Pipeline.open(safe);
    const run = await pipeline.gitlab({ CI_MERGE_REQUEST_DIFF_BASE_SHA: '', CI_MERGE_REQUEST_IID: '' });
    expect(run).toMatchObject({ code: 2, log: expect.stringContaining('Set DEDUP_PLANNER_BASELINE') });
  });
});

describe('the GitLab job in a branch pipeline', () => {
  const branch = {
    CI_MERGE_REQUEST_PROJECT_ID: '',
    CI_MERGE_REQUEST_IID: '',
    CI_MERGE_REQUEST_DIFF_BASE_SHA: '',
    CI_PROJECT_ID: '3',
    CI_PROJECT_PATH: 'shop/services',
    CI_DEFAULT_BRANCH: 'main',
    CI_COMMIT_BRANCH: 'change',
    CI_OPEN_MERGE_REQUESTS: 'shop/services!7',
  };

  it.each([
    ['a merge request', {}, 1],
    ['a newer merge request upstream', { CI_OPEN_MERGE_REQUESTS: 'big/shop/services!9,shop/services!7' }, 1],
    ['only a merge request upstream', { CI_OPEN_MERGE_REQUESTS: 'upstream/services!7' }, 0],
    ['no merge request', { CI_OPEN_MERGE_REQUESTS: '' }, 0],
    ['no merge request or token', { CI_OPEN_MERGE_REQUESTS: '', DEDUP_PLANNER_TOKEN: '' }, 0],
  ])('compares with the merge base if it has %s', async (_name, variables, comments) => {
    const pipeline = await Pipeline.open(unsafe);
    pipeline.push({ README: 'Services' });
    const { code, log } = await pipeline.gitlab({ ...branch, ...variables });
    expect(code, log).toBe(1);
    expect(log).toContain(`Baseline: ${pipeline.sha('fork')}`);
    expect(log).toContain('2 passed, 1 failed');
    expect(log).not.toContain('warning: ');
    expect(pipeline.host.comments).toHaveLength(comments);
  });

  it('compares with another target branch, without fetching the history', async () => {
    const pipeline = await Pipeline.open(safe);
    const target = 'release/1+2';
    const base = pipeline.sha('change');
    pipeline.git('origin', 'branch', target, 'merge');
    pipeline.host.targetBranch = target;
    pipeline.push({ 'services/orders.yaml': orders });
    expect(await pipeline.gitlab(branch)).toMatchObject({ code: 0, log: expect.stringContaining(`Baseline: ${base}`) });
    expect(pipeline.comment).toContain('`throughput` (input) | 420 msg/s | 400 msg/s');
    expect(pipeline.git('workspace', 'rev-parse', '--is-shallow-repository')).toBe('true');
  });

  it.each([
    ['', /DEDUP_PLANNER_TOKEN is empty/],
    ['expired', /warning: .*returned 401. Comparing with main/],
  ])('finds a merged commit of the default branch with the token %j', async (token, warning) => {
    const pipeline = await Pipeline.open(safe);
    const base = pipeline.sha('main');
    pipeline.git('origin', 'branch', '--force', 'change', 'merge');
    pipeline.git('origin', 'switch', 'main');
    pipeline.git('origin', 'commit', '--allow-empty', '--message', 'Later');
    pipeline.push({ README: 'Services' });
    const { code, log } = await pipeline.gitlab({ ...branch, DEDUP_PLANNER_TOKEN: token });
    expect(code, log).toBe(0);
    expect(log).toContain(`Baseline: ${base}`);
    expect(log).toMatch(warning);
  });

  it('prefers a stated baseline', async () => {
    const pipeline = await Pipeline.open(safe);
    const { log } = await pipeline.gitlab({ ...branch, DEDUP_PLANNER_BASELINE: 'main' });
    expect(log).toContain(`Baseline: ${pipeline.sha('main')}`);
  });

  it('shares its comment with a merge request pipeline', async () => {
    const pipeline = await Pipeline.open(unsafe);
    await pipeline.gitlab();
    pipeline.push(safe);
    await pipeline.gitlab(branch);
    expect(pipeline.comment).toContain('## Deduplication check: 3 passed\n');
  });
});
