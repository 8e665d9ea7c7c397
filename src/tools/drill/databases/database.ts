import type { SqlConnection } from '../../connections/sql-connection.ts';
import { createdAt, type SpaceName } from '../../connections/scratch-name.ts';

/** A connection without a default schema: every statement qualifies its tables. */
export type Session = Pick<SqlConnection, 'query' | 'close'>;

export type SqlDialect = SqlConnection['dialect'];

/** The drill's own connection. On MySQL, a schema is a database. */
export interface Database extends Session {
  /** Product and version. */
  readonly server: string;
  readonly dialect: SqlDialect;
  readonly createSchema: (name: SpaceName) => Promise<void>;
  /** The schemas of all drills, and whether each is still running. */
  readonly listSchemas: () => Promise<readonly { readonly name: SpaceName; readonly isActive: boolean }[]>;
  /** Does nothing unless the schema has the drill's marker. */
  readonly dropSchema: (name: SpaceName) => Promise<void>;
  /** Serves a consumer process. Only the embedded database has this. */
  readonly accept?: () => Session;
}

/** How one kind of server creates, finds and drops marked schemas. */
export interface SchemaCatalog {
  readonly create: (connection: SqlConnection, name: SpaceName) => Promise<void>;
  readonly list: (connection: SqlConnection) => Promise<readonly SpaceName[]>;
  readonly drop: (connection: SqlConnection, name: SpaceName) => Promise<unknown>;
  /** The privilege that a drill needs. */
  readonly grant: string;
}

/** Differs from the marker of `measure`, so that neither command removes the other's schemas. */
export const writeMarker = (name: SpaceName): string =>
  JSON.stringify({ tool: 'dedup-planner drill', space: name, created: createdAt(name).toISOString() });
