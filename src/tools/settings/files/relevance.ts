// Decides whether a file that could not be parsed could change a plan, and so must be reported. Fewer files pass this
// test than the keyword search that selects the files to parse.
import { settingsKinds } from '../../../systems/settings-registry.ts';
import { findSettingByName } from '../section.ts';
import { decodeForSearch, toLoosePattern, type SettingsFile } from '../syntax.ts';
import { maxFileBytes } from '../tree.ts';
import { removeComments } from '../variables/assignments.ts';

/**
 * Files that always count. They can set variables or select a Spring profile for other files, without naming a setting.
 */
const configurationNames =
  /\.tf(?:vars)?(?:\.json)?$|(?:^|\/)(?:[^/]*values|serverless|application|bootstrap)[^/]*\.(?:ya?ml|properties)$/;

const keys = settingsKinds.flatMap((kind) =>
  (kind.identifyingKeys ?? []).map((key) => ({
    pattern: toLoosePattern(key),
    // Keys such as `applicationId` and `isolationLevel` occur in unrelated data too, so they count only in a file that
    // also mentions a broker.
    isCommon:
      kind.ambiguousKeys?.includes(key) === true ||
      (/^\w+\.\w+$/.test(key) && findSettingByName(kind, key) === undefined),
  })),
);

const declarations = new RegExp(
  [
    // With a dot behind it, a type is a reference, as in the `${aws_sqs_queue.a.arn}` of a policy.
    ...settingsKinds.flatMap(({ resources = [] }) =>
      resources.map((type) => `${type.replace(/\/.*/, '/').replaceAll('.', '\\.')}(?!\\.)`),
    ),
    ...keys.flatMap(({ pattern, isCommon }) => (isCommon ? [] : pattern)),
    // Events of the Serverless Framework, RabbitMQ definitions and host.json.
    String.raw`- (?:sqs|stream|kafka|msk):\s|\{\s*"sqs"\s*:|rabbit_version|"vhost"|"serviceBus"\s*:`,
  ].join('|'),
  'i',
);
const commonKeys = new RegExp(
  [String.raw`\bspring[._:]`, ...keys.flatMap(({ pattern, isCommon }) => (isCommon ? pattern : []))].join('|'),
  'i',
);
const brokers = /kafka|rabbit|amqp|service.?bus|mass.?transit|pub.?sub|pulsar|bindings|bootstrap.?servers/i;

export function couldAffectPlan({ name, bytes }: SettingsFile): boolean {
  // Only the start of an oversized file was read, so assume that it matters. For JSON, the start is enough to tell
  // configuration from data.
  if (configurationNames.test(name) || (bytes.length > maxFileBytes && !name.endsWith('.json'))) return true;
  const text = removeComments(decodeForSearch(bytes));
  return declarations.test(text) || (commonKeys.test(text) && brokers.test(text));
}
