// Judges from names alone whether a Terraform module that was not read can affect delivery. When in doubt, it can.
import { at, entriesOf, type SettingEntry, textOf } from '../tree.ts';
import { readRegistryName } from './terraform-registry.ts';

export const messagingWords =
  /sqs|queue|topic|kafka|msk|kinesis|pub_?-?sub|service_?-?bus|rabbit|jetstream|pulsar|event_?-?source|visibility_timeout/i;

/** Registry modules that create no queue, subscription or consumer. Other publishers may bundle one with an alarm. */
const unrelatedModules = [
  /^terraform-aws-modules\/(?:acm|cloudwatch|iam|kms|route53|security-group|ssm-parameter|vpc)\/aws(?:\/\/|$)/,
  /^terraform-google-modules\/(?:iam|kms|network|service-accounts)\/google(?:\/\/|$)/,
  /^cloudposse\/label\/null$/,
];

/** Whether the name, source or arguments of a call suggest messaging. */
export function mayAffectDelivery({ key, value }: SettingEntry): boolean {
  const words = [key, textOf(at(value, 'source')), ...entriesOf(value).map((argument) => argument.key)];
  const name = readRegistryName(value);
  return messagingWords.test(words.join(' ')) && !unrelatedModules.some((pattern) => pattern.test(name));
}
