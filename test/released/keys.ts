import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parseAllDocuments } from 'yaml';

/** For each metric and input, one digit per service says whether its JSON plan had that key. */
export const recordedKeys = v.object({
  services: v.array(v.string()),
  metrics: v.record(v.string(), v.string()),
  inputs: v.record(v.string(), v.string()),
  fields: v.array(v.string()),
});

export type RecordedKeys = v.InferOutput<typeof recordedKeys>;

export type PlanKeys = Readonly<Record<'metrics' | 'inputs' | 'fields', ReadonlySet<string>>>;

/** The profiles of a release by file, and the services that all releases share by name. */
export function listServices(release: string): ReadonlyMap<string, string> {
  const read = (path: string): string => readFileSync(join(release, path), 'utf8');
  return new Map([
    ...readdirSync(join(release, 'profiles')).map((name) => [name, read(`profiles/${name}`)] as const),
    ...parseAllDocuments(read('../services.yaml')).map(
      (document) => [String(document.get('name')), JSON.stringify(document)] as const,
    ),
  ]);
}

/** The field paths of a JSON document, with `*` for array indexes, metric ids and input paths. */
export function listFields(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [path];
  return Object.entries(value).flatMap(([key, child]) =>
    listFields(child, `${path}/${/^\d|\./.test(key) || path === '/profile/inputs' ? '*' : key}`),
  );
}

const byKey = v.record(v.string(), v.unknown());
const keyed = v.object({ figures: byKey, profile: v.object({ inputs: byKey }) });

export function listKeys(json: string): PlanKeys {
  const document: unknown = JSON.parse(json);
  const { figures, profile } = v.parse(keyed, document);
  return {
    metrics: new Set(Object.keys(figures)),
    inputs: new Set(Object.keys(profile.inputs)),
    fields: new Set(listFields(document)),
  };
}
