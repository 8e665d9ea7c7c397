import type { Fault } from '../errors/input-error.ts';
import { findStore } from '../model/index.ts';
import { listMeanings } from '../model/inputs.ts';
import { listNames, listSystems, type Role } from '../systems/index.ts';
import { nameKey } from './input-names.ts';
import { retypeFlag } from './provenance.ts';
import type { Statement } from './statement.ts';
import { findQuestion, findSystemNamed, listSystemsNamed } from './system-names.ts';
import { editDistance } from '../units/expectation.ts';

/**
 * Builds the error for a system name that is not known in this role (producer, source or effect). If the name is
 * ambiguous, the error lists the choices. The planner never guesses the kind of system, because a wrong guess gives a
 * wrong plan.
 */
export function describeUnlistedSystem({ written: name, place, origin }: Statement, role: Role): Fault {
  const key = nameKey(`${role}.system`);
  const { question, note, sets = {} } = findQuestion(name, role) ?? {};
  if (question !== undefined) {
    const { part, choices } = question;
    const [flag, implied] = [retypeFlag(origin, choices[0] ?? ''), Object.entries(sets)];
    return {
      place,
      given: name,
      message: `"${name}" ${note?.slice(0, -1) ?? `does not say which ${part} you use`}`,
      expected: `its ${part}: ${choices.join(', ')}`,
      example:
        flag === undefined
          ? `{${[`${key}: '${choices[0]}'`, ...implied.map((entry) => entry.join(': '))].join(', ')}}`
          : [flag, ...implied.map((entry) => `--set ${entry.join('=')}`)].join(' '),
    };
  }
  const known = findSystemNamed(name)?.name;
  const isStore = findStore(name) !== undefined || listMeanings(name).some(({ keys }) => keys === 'in-process');
  const message =
    known === undefined
      ? isStore
        ? `"${name}" can only be the dedup store (${origin.kind === 'flag' ? '--' : ''}store)`
        : `unknown system "${name}"`
      : `"${name}" (${known}) cannot be used as ${key}`;
  const meant = known === undefined && !isStore ? suggestSystems(name, role) : [];
  return {
    place,
    given: name,
    message,
    expected: `a name from \`dedup-planner systems\`, or ${describeClasses(role)}`,
    ...(meant.length > 0 && { suggestion: meant.map((id) => `"${id}"`).join(' or ') }),
  };
}

/** Says what to write for an unlisted product. A class is a generic system that stands for similar products. */
function describeClasses(role: Role): string {
  if (role === 'producer') return 'producer.idempotent and retry-rate in place of the name';
  const classes = listSystems().filter(({ unchecked, roles }) => unchecked !== undefined && roles.includes(role));
  return `its class: ${[...classes.map(({ id }) => id), ...(role === 'source' ? ['webhook'] : [])].join(', ')}`;
}

/** Suggests systems with a similar spelling, and systems that are a word of the name, as in `postgres-16`. */
function suggestSystems(name: string, role: Role): readonly string[] {
  const idsInRole = [...listNames(role).keys()];
  const named = name
    .split(/[\s_+/-]+/, 8)
    .flatMap((word) => listSystemsNamed(word).find((id) => idsInRole.includes(id)) ?? []);
  // A larger edit distance would suggest unrelated products, such as slack for solace.
  const similar = idsInRole.filter(
    (id) => Math.abs(id.length - name.length) < 3 && editDistance(name.toLowerCase(), id) <= (id.length < 8 ? 1 : 2),
  );
  return [...new Set([...similar, ...named])];
}
