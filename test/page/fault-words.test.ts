import { expect, it } from 'vitest';
import { inputPaths } from '../../src/model/inputs.ts';
import { describeFault } from '../../src/page/fault-words.ts';
import { replan } from '../../src/page/replan.ts';
import { loadPreset } from '../../src/profile/embedded-presets.ts';
import { labelInput } from '../../src/report/html/input-words.ts';
import { mainInputs } from '../../src/page/main-inputs.ts';

const page = { profile: loadPreset('sqs-to-postgres'), sampling: undefined, markdown: undefined };

function readErrors(changes: Readonly<Record<string, string>>): string {
  const result = replan(page, { changes: new Map(Object.entries(changes)) });
  return result.ok ? '' : result.faults.map(describeFault).join(' ');
}

it.each<[Record<string, string>, string]>([
  [
    { 'inbox.window': 'never' },
    'Inbox window: "never" is not a duration. Expected a duration above zero. Did you mean "forever"?',
  ],
  [{ 'inbox.shortWindow.length': 'forever' }, 'Did you mean "forever" for “Inbox window”?'],
  [{ 'inbox.window': '0s' }, 'Inbox window: the value is zero.'],
  [{ 'inbox.window': '--window' }, 'Inbox window: "--window" '],
  [{ 'workload.throughput': '', 'consumer.drainRate': '3x' }, 'Expected “Throughput” as well, or a rate.'],
  [
    { 'consumer.workTime': '9s', 'consumer.slowTime': '1s' },
    `the value is above “${labelInput('consumer.slowTime')}”, which is 1s. `,
  ],
])('the error for %j is in the words of the page', (changes, words) => {
  expect(readErrors(changes)).toContain(words);
});

it.each(mainInputs.flatMap(({ inputs }) => inputs.map(({ path }) => path)))(
  'an error in the field of %s names it, and no flag, command or path',
  (path) => {
    const message = readErrors({ [path]: '?' }) || readErrors({ [path]: 'x'.repeat(3000) });
    expect(message).toContain(`${labelInput(path)}: `);
    expect(message).not.toMatch(/--\w|dedup-planner/);
    expect(inputPaths.filter((other) => other.includes('.') && message.includes(other))).toEqual([]);
  },
);
