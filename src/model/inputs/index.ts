import { type Applicability, type InputDeclaration, spellChoice } from './input.ts';
import { brokerSettings } from './broker-settings.ts';
import { capacity } from './capacity.ts';
import { clientSettings } from './client-settings.ts';
import { practices } from './practices.ts';
import { consumer } from './consumer.ts';
import { design } from './design.ts';
import { effect } from './effect.ts';
import { horizons } from './horizons.ts';
import { inbox } from './inbox.ts';
import { memory } from './memory.ts';
import { outbox, outboxTableInputs } from './outbox.ts';
import { producer } from './producer.ts';
import { retention } from './retention.ts';
import { declaredTable } from './table.ts';
import { workload } from './workload.ts';
import { source } from './source.ts';
import { cost } from './cost.ts';

/** The declaration of every profile key except `name`, `description` and `extends`, in the order of the reference. */
export const inputs = {
  ...workload,
  ...producer,
  ...source,
  ...consumer,
  ...outbox,
  ...effect,
  ...inbox,
  ...declaredTable,
  ...memory,
  ...retention,
  ...design,
  ...outboxTableInputs,
  ...horizons,
  ...practices,
  ...clientSettings,
  ...brokerSettings,
  ...capacity,
  ...cost,
  budgets: {
    kind: 'records',
    fields: ['expression', 'level', 'message', 'baseline', 'floor'],
    label: 'budgets',
    note: 'Limits on metrics, such as size <= 50 GB.',
    example: '[{expression: "size <= 50 GB"}]',
  },
  accept: {
    kind: 'records',
    fields: ['rule', 'reason'],
    label: 'accepted findings',
    note: 'Findings that do not fail a check, each with its rule id and a reason. Reports still list them.',
    example: '[{rule: window.far-too-long, reason: Auditors read this table}]',
  },
  ties: {
    kind: 'ties',
    label: 'correlated inputs',
    note: 'Groups of range inputs that vary together, such as the retry rate and peak factor. Prefix an input with - to make it vary inversely.',
    example: '[[peak, retry-rate]]',
  },
} as const satisfies Record<string, InputDeclaration>;

type Inputs = typeof inputs;

/** The dotted path of an input, such as `inbox.window`, as used in flags, `--set`, JSON and the documentation. */
export type InputPath = keyof Inputs;

type PathOfKind<Kind extends InputDeclaration['kind']> = {
  [Path in InputPath]: Inputs[Path]['kind'] extends Kind ? Path : never;
}[InputPath];

export type QuantityPath = PathOfKind<'quantity'>;
export type SwitchPath = PathOfKind<'switch'>;
export type ChoicePath = PathOfKind<'choice'>;
export type TextPath = PathOfKind<'text'>;

/** The values that the choice input at `Path` accepts. */
export type ChoiceWord<Path extends ChoicePath> = Inputs[Path]['choices'][number];

export const inputAt = (path: string): InputDeclaration | undefined => declarationsByPath.get(path);

export const printChoice = (path: string, value: string): string => spellChoice(inputAt(path), value);

/** The choices with which an input applies, such as `log or queue`. */
export const printCondition = ({ path, is }: Applicability): string =>
  is.map((value) => printChoice(path, value)).join(' or ');

const declarationsByPath: ReadonlyMap<string, InputDeclaration> = new Map<string, InputDeclaration>(
  Object.entries(inputs),
);

export const inputPaths: readonly string[] = [...declarationsByPath.keys()];

/** Whether the input accepts `none` for an event that never happens. Such a value is stored as 0. */
export function acceptsNone(path: string): boolean {
  const declaration = inputAt(path);
  return declaration?.kind === 'quantity' && declaration.none === true;
}

export function isDuration(path: string): path is QuantityPath {
  const input = inputAt(path);
  return input?.kind === 'quantity' && input.unit === 's';
}
