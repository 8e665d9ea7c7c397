import { PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { questions } from '../../../src/cli/commands/init/questions.ts';
import type { InputPath } from '../../../src/model/inputs.ts';

export type Keys = Readonly<Partial<Record<InputPath, string>>>;

/** A person who answers each question once it is asked: with the keys for its path and Enter, all in one write. */
export function person(answers: Keys) {
  const input = new PassThrough();
  const output = new PassThrough();
  // A terminal stays open after a question, as standard error does.
  output.end = () => output;
  const asked: string[] = [];
  const open = new Set(questions);
  let said = '';
  output.on('data', (piece: Buffer) => {
    said += stripVTControlCharacters(piece.toString());
    const question = [...open].find(({ prompt }) => said.includes(prompt));
    if (question === undefined) return;
    open.delete(question);
    asked.push(question.path);
    setTimeout(() => input.write(`${answers[question.path] ?? ''}\r`), 20);
  });
  return { conversation: { input, output }, asked, said: () => said };
}
