import type { Profile, TableSection } from '../inputs/profile.ts';
import type { DeclaredTable, TableColumn } from '../schema/shape.ts';
import type { RuleResult, RuleHeading } from './rule.ts';

export interface Subject {
  readonly profile: Profile;
  readonly table: DeclaredTable;
  readonly role: TableSection;
  /** Known only in a plan. */
  readonly insertsPerSecond?: number | undefined;
  readonly rows?: number | undefined;
}

export interface Problem extends Pick<RuleResult, 'message' | 'advice' | 'level' | 'fix'> {
  readonly at: string | undefined;
}

/** A rule about a table definition. It works without a plan, so `settings` runs it too. */
export interface SchemaRule extends RuleHeading {
  readonly inspect: (subject: Subject) => Problem | undefined;
  /** The same for a table whose columns the profile does not list. */
  readonly inspectInputs?: (profile: Profile, role: TableSection) => Problem | undefined;
}

export const nameWithPlace = ({ name, at }: Pick<TableColumn, 'name' | 'at'>): string =>
  at === undefined ? name : `${name} (${at})`;
