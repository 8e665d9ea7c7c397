import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import type { builders } from '../../src/ddl/builders.ts';
import { renderDdl } from '../../src/ddl/index.ts';
import { offsetsTable, type Step, type TableRole, type TableSpec } from '../../src/model/index.ts';
import { logPlan } from './plans.ts';

type Builders = typeof builders;
type PrintedStep = { [Role in TableRole]: keyof Builders[Role]['statements'] }[TableRole];
type TableWith<Role, Each> = Omit<TableSpec, 'role' | 'steps'> & { role: Role; steps: () => Each[] };

// The type check runs these. Every role has a builder, and every step a statement.
expectTypeOf<keyof Builders>().toEqualTypeOf<TableRole>();
expectTypeOf<PrintedStep>().toEqualTypeOf<Step>();

// A table has only steps that the builder of its role prints.
expectTypeOf<TableWith<'offsets', 'advance-offset'>>().toExtend<TableSpec>();
expectTypeOf<TableWith<'offsets', 'insert-key'>>().not.toExtend<TableSpec>();
expectTypeOf<TableWith<'sequences', 'insert-key'>>().not.toExtend<TableSpec>();

test.each(['postgres', 'mysql'] as const)('a %s script that never writes to a table is an internal error', (store) => {
  const planned = logPlan({ design: 'stored-offsets' });
  const name = vi.spyOn(offsetsTable, 'name', 'get').mockReturnValue('producer_sequence');
  onTestFinished(() => name.mockRestore());
  expect(() => renderDdl(planned, store)).toThrow(
    'the role offsets prints no SQL for advance-offset on producer_sequence',
  );
});
