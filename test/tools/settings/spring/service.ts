import { stringify } from 'yaml';
import { readSettings } from '../../../../src/library/settings.ts';
import { folderWith } from '../../../cli/folder.ts';
import { type Comparison, unread } from '../real-programs/comparison.ts';
import type { Files } from '../write-files.ts';

export const key = 'spring.kafka.consumer.max-poll-records';
export const variable = 'SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS';

/** What the process of an application is started with. */
export interface Start {
  readonly environment?: Readonly<Record<string, string>>;
  /** The options of the JVM. */
  readonly options?: readonly string[];
  readonly arguments?: readonly string[];
  /** Files that the deployment adds to the working directory. */
  readonly mounted?: Files;
}

export interface Service {
  readonly name: string;
  readonly files: Files;
  readonly start?: Start;
  /** The property and the input that it sets, if not `key`. */
  readonly setting?: readonly [key: string, input: string];
  /** A form that may be reported as not read. */
  readonly isRare?: boolean;
}

export const inResources = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`src/main/resources/${name}`, text]));

export const onKubernetes = (start: Start): Start => ({
  ...start,
  environment: { ...start.environment, KUBERNETES_SERVICE_HOST: 'localhost', KUBERNETES_SERVICE_PORT: '443' },
});

export const writeDeployment = (container: object, name = 'orders'): string =>
  stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { template: { spec: { containers: [{ name: 'app', image: 'example/app:1', ...container }] } } },
  });

export const writeConfigMap = (data: Files, name = 'orders'): string =>
  stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data });

export const writeCompose = (service: object): string =>
  stringify({ services: { orders: { image: 'example/app:1', ...service } } });

export const listVariables = (environment: Start['environment'] = {}): readonly object[] =>
  Object.entries(environment).map(([name, value]) => ({ name, value }));

/** The files with a Deployment or a Compose file that starts the application so. */
export function deploy(tool: 'Kubernetes' | 'Compose', files: Files, start: Start): Pick<Service, 'files' | 'start'> {
  const { environment, options, arguments: words } = start;
  const java = options && ['java', ...options, '-jar', 'app.jar'];
  if (tool === 'Compose') {
    const compose = writeCompose({ environment, entrypoint: java, command: words?.join(' ') });
    return { files: { ...files, 'compose.yaml': compose }, start };
  }
  const deployment = writeDeployment({ env: listVariables(environment), command: java, args: words });
  return { files: { ...files, 'k8s/deployment.yaml': deployment }, start: onKubernetes(start) };
}

/** The value that `settings` shows for the service. Several values are joined, so that they equal none. */
export async function readValue(
  { files, setting }: Pick<Service, 'files' | 'setting'>,
  path = '.',
): Promise<Comparison['ours']> {
  const paths = [path, ...Object.keys(files).filter((name) => name === 'compose.yaml')];
  const { values, findings, conflicts } = (await readSettings(paths, { cwd: folderWith(files) })).document;
  if (findings.some(({ rule }) => rule === 'settings.not-read')) return unread;
  if (conflicts.length > 0) return 'a conflict';
  const own = values.filter((each) => each.input === (setting?.[1] ?? 'consumer.fetch') && each.default !== true);
  return own.length === 0 ? undefined : [...new Set(own.map(({ value }) => String(value)))].join(' and ');
}
