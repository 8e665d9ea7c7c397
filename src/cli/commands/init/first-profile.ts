import { plan } from '../../../model/index.ts';
import { inputAt, lowerFirst } from '../../../model/inputs.ts';
import { commonInputs } from '../../../profile/common-inputs.ts';
import { printProfileYaml, type WrittenInput } from '../../../profile/profile-text.ts';
import { exampleOf } from '../../../profile/value.ts';
import { findSystem } from '../../../systems/index.ts';
import type { Answers } from './interview.ts';
import { isInherited } from './questions.ts';
import { keptForever } from '../../../profile/short-values.ts';

/** Inputs that the plan derives unless they are set. */
const derived: readonly WrittenInput[] = [
  { path: 'inbox.window', example: '7 d', comment: 'set it to review the retention that you use' },
  { path: 'inbox.rowSize', example: '120 B', comment: 'estimated from the key unless it is set' },
];

/** The profile that `init` writes: the answers, and as comments the common inputs that would refine the plan. */
export function writeFirstProfile(
  name: string,
  preset: string | undefined,
  { enteredValues, comments, profile }: Answers,
): string {
  const answered = [...enteredValues].map(([path, value]) =>
    describeInput(path, comments.get(path) ?? describeAnswer(path, value), value),
  );
  const missing = plan(profile, { details: false })
    .missing.filter(
      ({ input }) => commonInputs.some((path) => path === input) && !derived.some(({ path }) => path === input),
    )
    .map(({ input, readOff }) => describeInput(input, readOff));
  const isAnswered = (path: string): boolean =>
    enteredValues.has(path) || (path === 'inbox.window' && enteredValues.has(keptForever.path));
  const commentedOutInputs = [...derived, ...missing].filter(
    ({ path }) => !isInherited(profile.inputs.get(path)) && !isAnswered(path),
  );
  return printProfileYaml(name, preset, [...answered, ...commentedOutInputs], profile);
}

/** What a choice or a system stands for, or else what the input means. */
export function describeAnswer(path: string, value: string): string {
  const declaration = inputAt(path);
  const meaning = declaration?.kind === 'choice' ? declaration.meanings?.[value] : findSystem(value)?.name;
  return meaning ?? lowerFirst(declaration?.note.replace(/\.(?: .*)?$/, '') ?? '');
}

function describeInput(path: string, comment: string, value?: string): WrittenInput {
  const declaration = inputAt(path);
  return {
    path,
    comment,
    example: declaration === undefined ? '' : exampleOf(declaration),
    ...(value !== undefined && { value }),
  };
}
