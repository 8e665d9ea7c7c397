import { describe, expect, it } from 'vitest';
import { loadProfile } from '../../src/index.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const service = 'source: sqs\ndatabase: postgres\nthroughput: 10/s\n';

async function run(profile: string, flags: string) {
  const folder = folderWith({ 'p.yaml': service + profile, 'base.yaml': 'effect: [insert, email]\n' });
  return runInMemory(['plan', `${folder}/p.yaml`, '--format', 'json', ...flags.split(' ').filter(Boolean)]);
}

async function readEffects(profile: string, flags = ''): Promise<string> {
  const saved: { profile: { inputs: Record<string, { value: string }> } } = JSON.parse(
    (await run(profile, flags)).stdout,
  );
  return ['effect.kind', 'effect.then'].flatMap((path) => saved.profile.inputs[path]?.value ?? []).join();
}

describe('a list of effects', () => {
  it.each([
    ['effect: [insert, email]', ''],
    ['effect: insert, email', ''],
    ['effect:\n  - Insert\n  - EMAIL', ''],
    ['effect: { kind: [append, external-call] }', ''],
    ['effect: { kind: append, then: external-call }', ''],
    ['extends: ./base.yaml', ''],
    ['', '--effect insert,email'],
    ['', '--effect [insert,email]'],
    ['', '--effect insert --effect email'],
    ['', '--effect insert --set effect=email'],
    ['', '--effect update --effect publish --effect insert --effect email'],
    ['', '--effect update,email --effect insert'],
    ['', '--effect none --effect insert --effect email'],
    ['effect: [call, update]', '--effect insert,email'],
    ['effect: [update, email]', '--set effect.kind=append'],
    ['effect: insert', '--set effect.then=external-call'],
  ])('is read from %j with the flags %j', async (profile, flags) => {
    expect(await readEffects(profile, flags)).toBe('append,external-call');
  });

  it.each([
    ['', '--effect email --effect insert', 'external-call,append'],
    ['', '--effect insert --effect update', 'relative'],
    ['', '--effect insert,email --effect none', 'none'],
    ['effect: [insert]', '', 'append'],
    ['effect: [insert, email]', '--effect email', 'external-call'],
    ['effect: insert', '--effect email', 'external-call'],
    ['extends: ./base.yaml\neffect: update', '', 'relative'],
  ])('in %j with the flags %j is %s', async (profile, flags, effects) => {
    expect(await readEffects(profile, flags)).toBe(effects);
  });

  it('names a flag that is overridden, and none that is added to', async () => {
    expect((await run('', '--effect update --effect email --effect insert')).stderr).toBe(
      '--effect insert overrides --effect update\n',
    );
  });

  it.each([
    ['effect: [insert, update]', '', /p\.yaml:4:9 effect: .*several writes\. State one/],
    ['effect: [email, publish]', '', /several calls or publishes\. State one/],
    ['effect: []', '', /the list is empty/],
    ['effect: [insert, emial]', '', /p\.yaml:4:18 effect: "emial"/],
    ['effect: [insert, [email]]', '', /not a list/],
    ['effect: [insert, email]\neffect.then: broker-write', '', /both keys set the same input/],
    ['', '--effect insert,email,publish', /several calls or publishes/],
    ['', '--effect none,email', /State it alone/],
    ['', '--effect insert,emial', /did you mean email/],
    ['effect: [insert, email]', '--set effect.kind=external-call', /the first effect is call/],
  ])('%j with the flags %j is rejected', async (profile, flags, message) => {
    const { code, stdout, stderr } = await run(profile, flags);
    expect([code, stdout + stderr]).toEqual([2, expect.stringMatching(message)]);
  });

  it('is a value of the library', () => {
    const { inputs } = loadProfile({ values: { effect: ['call', 'update'] } });
    expect([inputs.get('effect.kind')?.value, inputs.get('effect.then')?.value]).toEqual(['external-call', 'relative']);
  });

  it('stays when another database replaces that of its preset', () => {
    const { inputs } = loadProfile({ preset: 'order-receipt', values: { database: 'stripe', store: 'postgres' } });
    expect([inputs.get('effect.kind')?.value, inputs.get('effect.then')?.value]).toEqual(['append', 'external-call']);
  });
});
