import type { Profile, TableSection } from '../inputs/profile.ts';
import type { DeclaredTable, TableColumn } from '../schema/shape.ts';
import type { RuleResult, RuleHeading } from './rule.ts';

export interface Subject {
  readonly profile: Profile;
  readonly table: DeclaredTable;
  readonly role: TableSection;
  /** The insert rate and the row count are known only in a plan. */
  readonly insertsPerSecond?: number | undefined;
  readonly rows?: number | undefined;
}

export interface Problem extends Pick<RuleResult, 'message' | 'advice' | 'level' | 'fix'> {
  /** The `file:line` of the declaration that has the problem. */
  readonly at: string | undefined;
}

/** A rule about a table definition. It works without a plan, so the `settings` command runs it too. */
export interface SchemaRule extends RuleHeading {
  readonly inspect: (subject: Subject) => Problem | undefined;
  /** Replaces `inspect` for a table whose columns the profile does not list. */
  readonly inspectInputs?: (profile: Profile, role: TableSection) => Problem | undefined;
}

export const nameWithPlace = ({ name, at }: Pick<TableColumn, 'name' | 'at'>): string =>
  at === undefined ? name : `${name} (${at})`;
