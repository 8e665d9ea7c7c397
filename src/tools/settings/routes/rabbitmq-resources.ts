// Gives the RabbitMQ resources of every format one form: exported definitions, the topology operator and Terraform.
import { rabbitmqQueueKind, rabbitmqTopologyKinds } from '../../../systems/rabbitmq-settings.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import { findStageFolder, isProduction } from '../environments.ts';
import { listExcerpts } from '../excerpts.ts';
import type { Line, SettingsSection } from '../section.ts';
import { folderOf, type Node, normalizeSettingName, textOf } from '../tree.ts';

/** A queue, exchange, binding, policy or virtual host. */
export interface Resource {
  readonly section: SettingsSection;
  /** An id that no other section has. */
  readonly id: string;
  readonly name: string | undefined;
  /** The resources of one virtual host in one deployment have the same `host`. */
  readonly host: string;
  /** The environment, if a directory is named after one. */
  readonly stage: string | undefined;
  /** The value of a key in any spelling. If the files do not determine it, a placeholder that `isKnown` rejects. */
  readonly read: (key: string) => string | undefined;
  readonly resolve: (node: Node | undefined) => string | undefined;
}

export const isKnown = (text: string | undefined): text is string => text !== undefined && !/<[^<>]*>/.test(text);

export const findLine = (lines: readonly Line[], key: string): Line | undefined =>
  lines.findLast(({ name }) => normalizeSettingName(name) === normalizeSettingName(key));

const topologyKinds: ReadonlySet<SettingsKind> = new Set(Object.values(rabbitmqTopologyKinds));

/** The arguments that an application's own file gives a queue belong to no topology. */
const isDeclared = ({ kind, client }: SettingsSection): boolean =>
  topologyKinds.has(kind) || (kind === rabbitmqQueueKind && (client === 'definitions' || client === kind.id));

/** An export is complete, a Terraform root module is applied as a whole, and manifests name their cluster. */
function findDeployment({ client, block, place }: SettingsSection): string {
  if (client === 'definitions') return place.file;
  return block === undefined ? '' : `${folderOf((block.call?.place ?? place).file)}.`;
}

export function listResources(sections: readonly SettingsSection[]): readonly Resource[] {
  const declared = sections.filter(isDeclared);
  const byId = new Map(declared.flatMap((section) => section.ids.map((id) => [id, section] as const)));
  // The same expression has the same placeholder, so resources connect even if a variable in their names is unset.
  const hide = (node: Node): string =>
    `<${listExcerpts(node)
      .map(({ digest }) => digest)
      .join()}>`;
  const nameResource = (id: string): string => {
    const node = findLine(byId.get(id)?.lines ?? [], 'name')?.node;
    return node === undefined ? `<${id}>` : (textOf(node) ?? hide(node));
  };
  const resolve = (node: Node | undefined): string | undefined => {
    if (node?.kind === 'resource') return nameResource(node.id);
    if (node !== undefined && node.kind !== 'scalar') return hide(node);
    // Terraform writes a resource into a string as `<id>`.
    return textOf(node)?.replaceAll(/<([^<>]+)>/g, (_all, id: string) => nameResource(id));
  };
  return declared.map((section, index): Resource => {
    const read = (key: string): string | undefined => resolve(findLine(section.lines, key)?.node);
    const name = read('name');
    const vhost = section.kind === rabbitmqTopologyKinds.vhost ? name : read('vhost');
    const host = [findDeployment(section), read('rabbitmqClusterReference.name'), vhost ?? '/'].join('\n');
    const stage = section.block ? undefined : findStageFolder(section.place.file);
    return { section, id: `rabbitmq #${index}`, name, host, stage, read, resolve };
  });
}

/** Whether a resource is deployed in an environment. Without one, that is production. */
export const isDeployedIn = ({ stage: own }: Pick<Resource, 'stage'>, stage: string | undefined): boolean =>
  own === undefined || own === stage || (stage === undefined && isProduction(own));
