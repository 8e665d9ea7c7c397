import type { SqlConnection } from '../../connections/sql-connection.ts';
import { createdAt, type SpaceName } from '../../connections/scratch-name.ts';

/** A connection without a default schema: every statement qualifies its tables. */
export type Session = Pick<SqlConnection, 'query' | 'close'>;

export type SqlDialect = SqlConnection['dialect'];

/** The connection with which a drill creates and drops its scratch schema. On MySQL, a schema is a database. */
export interface Database extends Session {
  /** Product and version. */
  readonly server: string;
  readonly dialect: SqlDialect;
  readonly createSchema: (name: SpaceName) => Promise<void>;
  /** The schemas of all drills on this server. `isActive` is true while the schema's drill is running. */
  readonly listSchemas: () => Promise<readonly { readonly name: SpaceName; readonly isActive: boolean }[]>;
  /** Drops the schema, but only if its marker shows that a drill created it. */
  readonly dropSchema: (name: SpaceName) => Promise<void>;
  /**
   * Opens a session for a consumer's child process. Only the embedded database, which runs inside the drill's own
   * process, has this method.
   */
  readonly accept?: () => Session;
}

/** How one database engine creates, lists and drops the schemas that have a drill's marker. */
export interface SchemaCatalog {
  readonly create: (connection: SqlConnection, name: SpaceName) => Promise<void>;
  readonly list: (connection: SqlConnection) => Promise<readonly SpaceName[]>;
  readonly drop: (connection: SqlConnection, name: SpaceName) => Promise<unknown>;
  /** The GRANT statement that a drill needs, which is printed as advice after a permission error. */
  readonly grant: string;
}

/**
 * The text that is stored with a schema to mark it as a drill's. It differs from the marker of the `measure` command,
 * so that neither command removes the other's schemas.
 */
export const printDrillMarker = (name: SpaceName): string =>
  JSON.stringify({ tool: 'dedup-planner drill', space: name, created: createdAt(name).toISOString() });
