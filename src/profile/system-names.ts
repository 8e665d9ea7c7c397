import { findStore, storeNames } from '../model/index.ts';
import { listMeanings, simplifyName, type SystemName } from '../model/inputs.ts';
import { findSystem, resolveName, type Role, type System, systemIds } from '../systems/index.ts';

export const systemRoles: readonly Role[] = ['producer', 'source', 'effect'];

/** The ids that a name can mean. `redis` is a different system as a source and as a database. */
export function listSystemsNamed(
  name: string,
  meanings: readonly SystemName[] = listMeanings(name),
): readonly string[] {
  const simple = simplifyName(name);
  const store = findStore(simple);
  const meant = [...(store === undefined ? [] : storeNames(store)), ...meanings.map(resolveName)];
  return [
    ...systemIds.filter((id) => simplifyName(id) === simple),
    ...meant.flatMap((id) => findSystem(id ?? '')?.id ?? []),
  ];
}

/** The first system that a name can mean. */
export const findSystemNamed = (name: string): System | undefined =>
  findSystem(name) ?? findSystem(listSystemsNamed(name)[0] ?? '');

/**
 * The id of the store for which a word is just another spelling, such as `pg` for `postgres`. The name of a product
 * that is based on a store is not resolved, so that it stays distinct from that store.
 */
export function findSpelledStore(word: string): string | undefined {
  const spellings = listMeanings(word).filter(({ name }) => name === undefined);
  return [...listSystemsNamed(word, spellings), ...spellings.map(resolveName)].find((id) => findStore(id));
}

/** The entry for a name that can mean several systems in this role, so that the user must be asked which one. */
export const findQuestion = (name: string, role: Role): SystemName | undefined =>
  listMeanings(name).find(({ question }) => question?.role === role);

/** An input and the text of its value. */
export interface Assignment {
  readonly path: string;
  readonly text: string;
  /** The id of the product that the user named, if `text` was replaced with the id of the underlying system. */
  readonly alias?: string;
}

/** Replaces the name of a system with its id. `log` and `queue` name only the kind of source. Anything else is unchanged. */
export function resolveSystemAlias({ path, text }: Assignment): Assignment {
  const role = systemRoles.find((each) => path === `${each}.system`);
  if (role === undefined) return { path, text };
  const name = text.trim();
  if (role === 'source' && /^(?:log|queue)$/i.test(name)) return { path: 'source.kind', text: name.toLowerCase() };
  const id = listSystemsNamed(name).find((each) => findSystem(each)?.roles.includes(role));
  if (id === undefined) return { path, text };
  const product = listMeanings(name).find((each) => each.system === id && (each.name ?? each.sets) !== undefined);
  return { path, text: id, ...(product && { alias: product.words[0] }) };
}
