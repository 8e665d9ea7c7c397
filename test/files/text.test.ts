import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const toLittleEndian = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

describe.each([
  ['UTF-8 with a mark', (text: string) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE', toLittleEndian],
  ['UTF-16BE', (text: string) => toLittleEndian(text).swap16()],
])('%s with CRLF', (_name, encode) => {
  test('gives the same plan as UTF-8 for a profile, its base, budgets, prices and a saved plan', async () => {
    const files = {
      'base.yaml': 'source: sqs\ndatabase: postgres\n',
      'a.yaml': 'name: café\nextends: base.yaml\nthroughput: 5/s\ncost: aws\nprices: prices.yaml\n',
      'prices.yaml': 'date: 2026-10\nsource: our contract\nservices:\n  aws-rds:\n    discount: 0.2\n',
      'budgets.yaml': '- size <= 2 GB\n- expression: size\n  baseline: +10%\n',
    };
    const saved = (await runInMemory(['plan', 'a.yaml', '--json'], { cwd: folderWith(files) })).stdout;
    const [plain, encoded] = [folderWith({ ...files, 'saved.json': saved }), folderWith()];
    for (const [name, text] of Object.entries({ ...files, 'saved.json': saved }))
      writeFileSync(join(encoded, name), encode(text.replaceAll('\n', '\r\n')));
    const line = ['plan', 'a.yaml', '--budgets=budgets.yaml', '--baseline=saved.json'];
    const expected = await runInMemory(line, { cwd: plain });
    expect(expected).toMatchObject({ code: 0, stdout: expect.stringMatching(/café.+2 passed/s) });
    expect(await runInMemory(line, { cwd: encoded })).toEqual(expected);
  });

  test.each([
    ['plan -', 'name: café\nthroughput: 5/s\n'],
    ['settings -', 'group.id=orders\nenable.auto.commit=true\n'],
  ])('gives the same result as UTF-8 for %s', async (command, text) => {
    const expected = await runInMemory(command.split(' '), { stdin: text });
    expect(expected.stdout).toMatch(/café|enable\.auto\.commit/);
    expect(await runInMemory(command.split(' '), { stdin: encode(text.replaceAll('\n', '\r\n')) })).toEqual(expected);
  });

  test('lists a skipped Compose file, and applies the profile that a named file activates', async () => {
    const cwd = folderWith({ 'application-eu.properties': 'spring.kafka.consumer.max-poll-records=77\n' });
    const compose = 'services:\n  a:\n    image: a\n    environment:\n      SPRING_KAFKA_CONSUMER_GROUP_ID: a\n';
    writeFileSync(join(cwd, 'docker-compose.yml'), encode(compose));
    writeFileSync(join(cwd, 'application.properties'), encode('spring.profiles.active=eu\n'));
    expect((await runInMemory(['settings', '.'], { cwd })).stdout).toMatch(/Not read.+docker-compose\.yml/s);
    expect((await runInMemory(['settings', 'application.properties'], { cwd })).stdout).toContain('77');
  });
});

test('a stray byte in the comment of a profile changes nothing, and is not overwritten', async () => {
  const cwd = folderWith({ 'a.properties': 'group.id=a\nmax.poll.records=5\n' });
  const bytes = Buffer.from('throughput: 5/s\nwindow: 3d # größer\n', 'latin1');
  writeFileSync(join(cwd, 'p.yaml'), bytes);
  const clean = await runInMemory(['plan', 'p.yaml'], {
    cwd: folderWith({ 'p.yaml': 'throughput: 5/s\nwindow: 3d\n' }),
  });
  expect(await runInMemory(['plan', 'p.yaml'], { cwd })).toEqual(clean);
  const { code, stderr } = await runInMemory(['settings', 'a.properties', '--write', 'p.yaml'], { cwd });
  expect([code, stderr]).toEqual([2, expect.stringContaining('line 2 is not valid UTF-8')]);
  expect(readFileSync(join(cwd, 'p.yaml'))).toEqual(bytes);
});

const appendUtf16 = (text: string, added: string) => Buffer.concat([Buffer.from(text), Buffer.from(added, 'utf16le')]);

test.each([
  ['consumer.properties', appendUtf16('group.id=orders\nenable.auto.commit=true\n', 'fetch.min.bytes=1\r\n'), 3],
  ['client.ini', appendUtf16('[consumer]\ngroup.id=orders\n', 'auto.offset.reset=latest\r\n'), 3],
  ['.env.prod', appendUtf16('', 'SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT=true\r\n'), 1],
  ['prod.auto.tfvars', appendUtf16('a = 1\n', 'b = 2\r\n'), 2],
])('%s with a NUL is rejected if it is named, and otherwise not read', async (name, bytes, line) => {
  const cwd = folderWith({ 'other.properties': 'acks=all\nenable.idempotence=true\n' });
  writeFileSync(join(cwd, name), bytes);
  const named = await runInMemory(['settings', name], { cwd });
  expect([named.code, named.stderr]).toEqual([2, expect.stringContaining(`${name}:${line}: contains a NUL`)]);
  const found = await runInMemory(['plan', '--from', '.', '--throughput', '5/s', '--json'], { cwd });
  expect(found.stdout).toContain('settings.not-read');
  expect(found.stdout).toContain(name);
});

test.each(['logo.png', 'logo', '._values.yaml'])('the binary file %s is skipped in silence', async (name) => {
  const cwd = folderWith({ 'a.properties': 'acks=all\nenable.idempotence=true\n' });
  writeFileSync(join(cwd, name), Buffer.from('\x89PNG\r\n\x1a\n\0\0\0\rIHDR\xff\xfe\n\x01\x02', 'latin1'));
  const { code, stdout, stderr } = await runInMemory(['settings', '.'], { cwd });
  expect([code, stdout + stderr]).toEqual([0, expect.not.stringContaining(name)]);
});
