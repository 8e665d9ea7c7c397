import type { Fault } from '../../../errors/input-error.ts';
import { isInboxName } from '../table/select-tables.ts';
import { at, entriesOf, walkMappings, type SettingEntry, type TextDocument, textOf } from '../tree.ts';
import { redactVariableName } from './placeholders.ts';

const tableTypes =
  /AWS::DynamoDB::(?:Global)?Table|AWS::Serverless::SimpleTable|aws_dynamodb_table\b|dynamodb-table\/aws/;

/** A quick test of whether a text may declare a DynamoDB table in CloudFormation, SAM or Terraform. */
export const mentionsTable = (text: string): boolean => tableTypes.test(text);

const isForKeys = ({ key, value }: SettingEntry): boolean =>
  [key, textOf(at(value, 'Properties', 'TableName') ?? at(value, 'name')) ?? ''].some((name) =>
    isInboxName(name.replaceAll('-', '_')),
  );

/**
 * Reports DynamoDB tables that are named like a dedup store, and asks the user for the window. No settings file has the
 * window, because the application computes the TTL of each item.
 */
export const reportDedupTables = ({ node }: TextDocument): readonly Fault[] =>
  [...walkMappings(node)].flatMap(([body, path]) =>
    entriesOf(body)
      .filter(({ value }) => mentionsTable(textOf(at(value, 'Type') ?? at(value, 'source')) ?? path.at(-1) ?? ''))
      .filter(isForKeys)
      .map(({ key, place }) => ({
        place: `${place.file}:${place.line}`,
        position: place,
        message: `the DynamoDB table ${redactVariableName(key)} looks like a dedup store. If it is, set --store to dynamodb and --window to the TTL that your code writes`,
      })),
  );
