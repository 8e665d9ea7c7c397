// Laws of the gate. They need no expected value, so they run on the sample files of every reader.
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { planSchema } from '../../../src/documents/plan.ts';
import { formatInputValue } from '../../../src/tools/settings/profile-layer.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { sampleCases } from '../../sample-cases.ts';
import { edit, type Files, review, type Review } from './pull-request.ts';
import { listOtherTexts, profile, read, repositories, type Sample, samples, writeUnknown } from './samples.ts';

const some = (step: number, which: (sample: Sample) => boolean = () => true) =>
  sampleCases(samples.filter(which), step);

const addToProfile = (files: Files, line: string): Files => ({ ...files, [profile]: `${files[profile]}${line}\n` });

const listProblems = ({ json }: Review): readonly string[] =>
  json.profiles.flatMap(({ findings }) =>
    findings.flatMap(({ rule, level }) => (level === 'info' || rule.startsWith('baseline.') ? [] : rule)),
  );

/** The settings of a store apply only where the profile keeps its keys. */
const isUsed = ({ input }: Sample): boolean => !input.startsWith('inbox.');

test('the samples cover every syntax, and hundreds of settings', () => {
  const extensions = new Set(samples.map(({ file }) => file.replace(/.*\./, '')));
  expect([...extensions]).toEqual(
    expect.arrayContaining(['tf', 'tfvars', 'yaml', 'yml', 'json', 'properties', 'conf', 'env']),
  );
  expect(samples.length).toBeGreaterThan(200);
});

describe('an unrelated change keeps the exit code and produces no review comment', () => {
  const moveLines = (files: Files): Files =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [name, name.endsWith('.json') ? `\n${text}` : `# Note\n\n${text}`]),
    );
  const expectQuiet = async (files: Files): Promise<void> => {
    const head = { ...moveLines(files), 'config/other.yaml': 'colour: blue\n' };
    const [same, moved] = [
      await review(files, files, '--fail-on=warning'),
      await review(files, head, '--fail-on=warning'),
    ];
    expect(same).toMatchObject({ comment: '', regressions: [] });
    expect(moved).toMatchObject({ code: same.code, comment: '', regressions: [] });
  };

  test.each(sampleCases(repositories, 9))('$name', ({ files }) => expectQuiet(files));
  test.each(some(61))('$name, with an unreadable value', (sample) => expectQuiet(writeUnknown(sample, 'first')));
});

/** The first fix of each finding, as flags. They change only the checked side. */
async function listFixes(files: Files): Promise<readonly (readonly string[])[]> {
  const { stdout } = await runInMemory(['plan', profile, '--format=json'], { cwd: folderWith(files) });
  const { findings } = v.parse(planSchema, JSON.parse(stdout));
  return findings
    .flatMap(({ fix }) => fix?.options.slice(0, 1) ?? [])
    .map((option) => option.map(({ input, value }) => `--set=${input}=${formatInputValue(input, value)}`));
}

describe('following our advice is no regression', () => {
  const improves = (one: Review, other: Review): boolean =>
    listProblems(one).length < listProblems(other).length &&
    listProblems(one).every((rule) => listProblems(other).includes(rule));
  // None has a finding of its own: a retention below a day, a worse value under an old warning, and a problem that
  // disappears with its unread setting.
  const isWorse = ({ comment }: Review): boolean =>
    /messages expire if|falls (?:from|to) |cannot be checked/.test(comment);

  test.each(some(19, (sample) => listOtherTexts(sample).length > 0))(
    'an edit that only removes problems: $name',
    async (sample) => {
      for (const other of [sample.remove(), ...listOtherTexts(sample).map(sample.write)]) {
        const [forth, back] = [await review(sample.files, other), await review(other, sample.files)];
        const better = [improves(forth, back) ? forth : [], improves(back, forth) ? back : []].flat();
        const failed = better.filter((each) => each.regressions.length > 0 && !isWorse(each));
        expect(failed.map(({ comment }) => comment)).toEqual([]);
      }
    },
  );

  test.each(sampleCases(repositories, 7))('the fix of each finding: $name', async ({ files }) => {
    const { json } = await review(files, files);
    const name = json.profiles[0]?.subject?.split('#')[1];
    const base = name === undefined ? files : edit(files, profile, '../config', `'../config#${name}'`);
    const reviews: Review[] = [];
    for (const flags of await listFixes(base)) reviews.push(await review(base, base, ...flags));
    expect(reviews.flatMap(({ comment, regressions }) => (regressions.length > 0 ? comment : []))).toEqual([]);
  });
});

/** The text that gives the value which applies without the line. Undefined if no number or word of this setting does. */
async function findDefaultText(sample: Sample, deleted: Review): Promise<string | undefined> {
  const change = deleted.json.changes?.flatMap(({ inputs }) => inputs).find(({ path }) => path === sample.input);
  // A plan for Celery assumes late acknowledgement, and warns that it is not the default.
  const isEarly = sample.input === 'practices.progress' && listProblems(deleted).includes('progress.on-receipt');
  const standard = isEarly ? 'on-receipt' : change === undefined ? sample.value : change.head?.value;
  const scaled = String(Math.round((Number(sample.text) * Number(standard)) / Number(sample.value)));
  for (const text of [sample.text, ...(/^\d+$/.test(scaled) ? [scaled] : []), ...listOtherTexts(sample)]) {
    const { values } = await read(sample.write(text));
    if (values.some(({ input, value }) => input === sample.input && value === standard)) return text;
  }
  return undefined;
}

test.each(some(17, (sample) => !sample.isVariable))(
  'a deleted setting is judged like its default: $name',
  async (sample) => {
    // A shorter window shows whether the deleted value still counts as a delay.
    const shorten = (files: Files): Files => ({ ...files, [profile]: files[profile]?.replace('7 d', '5 d') ?? '' });
    const text = await findDefaultText(sample, await review(sample.files, sample.remove()));
    const deleted = await review(sample.files, shorten(sample.remove()));
    if (text === undefined) expect(deleted.comment).not.toContain('counts until');
    else expect(deleted.regressions).toEqual((await review(sample.files, shorten(sample.write(text)))).regressions);
  },
);

/** A deployment usually supplies sizes and names. An unknown name of a dead-letter exchange still shows that there is one. */
const sizes = /^source\.(?:partitions|replicas|deadLetters)$|^consumer\.concurrency$/;

test.each(some(17, (sample) => isUsed(sample) && !sizes.test(sample.input)))(
  'a setting that becomes unreadable is a regression, unless it is listed under accept: $name',
  async (sample) => {
    const head = writeUnknown(sample, 'first');
    const { code, regressions, fixes } = await review(sample.files, head);
    expect({ code, regressions }).toMatchObject({
      code: 1,
      regressions: expect.arrayContaining(['baseline.setting-not-read']),
    });
    expect(fixes.join()).toContain(sample.file);
    const entries = regressions.map((rule) => `{ rule: ${rule}, reason: The deployment sets it. }`);
    const accepted = await review(sample.files, addToProfile(head, `accept: [${entries.join()}]`));
    // The plan can fail without any change: some samples are unsafe, and an unread delivery limit counts as none.
    const unchanged = await review(head, head);
    expect(accepted.regressions).toEqual([]);
    expect(accepted.code).toBe(unchanged.code);
  },
);

describe('the review comment names the edited file', () => {
  test.each(some(17, (sample) => isUsed(sample) && !sizes.test(sample.input)))(
    'for the unreadable setting $name',
    async (sample) => {
      const { comment } = await review(writeUnknown(sample, 'first'), writeUnknown(sample, 'second'));
      expect(comment).toContain(sample.file);
      expect(comment).not.toContain('No plan differs');
    },
  );

  test.each(some(17, (sample) => isUsed(sample) && listOtherTexts(sample).length > 0))(
    'for the setting $name, which the profile overrides',
    async (sample) => {
      const { input, value } = sample;
      const line = `${input}: ${formatInputValue(input, value)}`;
      const [text = ''] = listOtherTexts(sample);
      const { comment } = await review(addToProfile(sample.files, line), addToProfile(sample.write(text), line));
      expect(comment).toContain(sample.file);
    },
  );
});

test.each(some(13, (sample) => isUsed(sample)))(
  'a fix names the edited file, and no internal input: $name',
  async (sample) => {
    for (const head of [sample.remove(), ...listOtherTexts(sample).map(sample.write)]) {
      const { fixes, comment, regressions } = await review(sample.files, head, '--fail-on=failure');
      expect(comment).not.toMatch(/practices\.(?:unknown|unread|sourceRead|settingsFound)|undefined/);
      if (regressions.length > 0) expect(fixes.join(), comment).toContain(sample.file);
      for (const fix of fixes) expect(fix, comment).toContain(sample.file);
    }
  },
);
