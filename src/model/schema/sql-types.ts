import type { Column } from '../inputs/input.ts';

/** How a SQL type is stored. */
export interface SqlType {
  readonly name: string;
  /** The column type with the same layout in PostgreSQL. */
  readonly base: Column['type'];
  /** The first number in parentheses: a maximum length or a precision. */
  readonly modifier: number | undefined;
  /** Content bytes, if the type determines them. */
  readonly length: number | undefined;
  readonly isTime: boolean;
  readonly isUnsigned: boolean;
}

const spellings: readonly (readonly [Column['type'], string])[] = [
  [
    'text',
    'text,varchar,character varying,nvarchar,char,character,bpchar,nchar,citext,tinytext,mediumtext,longtext,xml',
  ],
  ['bytes', 'bytes,bytea,binary,varbinary,blob,tinyblob,mediumblob,longblob,numeric,decimal,inet,cidr,bit,array,other'],
  ['jsonb', 'jsonb,json'],
  ['uuid', 'uuid,interval'],
  ['bigint', 'bigint,int8,bigserial,serial8,double,double precision,float8,money,time,xid8,pg_lsn'],
  ['int', 'int,integer,int4,serial,serial4,mediumint,real,float,float4,date,enum,oid'],
  ['smallint', 'smallint,int2,smallserial,serial2'],
  ['boolean', 'boolean,bool,tinyint,year'],
  ['timestamp', 'timestamp,timestamptz,timestamp with time zone,timestamp without time zone,datetime'],
];

const baseTypes = new Map(spellings.flatMap(([base, names]) => names.split(',').map((name) => [name, base] as const)));

export const sqlTypeNames: readonly string[] = [...baseTypes.keys()];

function findLength(name: string, modifier: number | undefined): number | undefined {
  if (['char', 'character', 'bpchar', 'nchar', 'binary'].includes(name)) return modifier ?? 1;
  return name === 'bit' ? Math.ceil((modifier ?? 1) / 8) : undefined;
}

/** Reads a PostgreSQL or MySQL type such as `varchar(255)` or `int unsigned`. */
export function parseSqlType(text: string): SqlType | undefined {
  const lower = text.toLowerCase().trim();
  const name = lower.endsWith('[]') ? 'array' : lower.replaceAll(/ ?\([^()]*\)| unsigned| zerofill/g, '');
  const base = baseTypes.get(name);
  if (base === undefined) return undefined;
  const digits = name === 'array' ? undefined : /\((\d+)/.exec(lower)?.[1];
  const modifier = digits === undefined ? undefined : Number(digits);
  const isTime = base === 'timestamp' || name === 'date';
  return { name, base, modifier, length: findLength(name, modifier), isTime, isUnsigned: lower.includes(' unsigned') };
}

/** Whether values of the column are stored with their length. */
export const isVariable = ({ type }: Column): boolean => type === 'text' || type === 'bytes' || type === 'jsonb';
