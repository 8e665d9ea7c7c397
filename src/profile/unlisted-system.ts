import type { Fault } from '../errors/input-error.ts';
import { findStore } from '../model/index.ts';
import { listMeanings } from '../model/inputs.ts';
import { findSystem, listNames, listSystems, type Role } from '../systems/index.ts';
import { nameKey } from './input-names.ts';
import { retypeFlag } from './provenance.ts';
import type { Statement } from './statement.ts';
import { findQuestion, listSystemsNamed } from './system-names.ts';
import { editDistance } from '../units/expectation.ts';

/** The error for a name that leads to no system in this role. It asks, because a guessed class gives a false plan. */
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
  const known = findSystem(listSystemsNamed(name)[0] ?? '')?.name;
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

function describeClasses(role: Role): string {
  if (role === 'producer') return 'producer.idempotent and retry-rate in place of the name';
  const classes = listSystems().filter(({ unchecked, roles }) => unchecked !== undefined && roles.includes(role));
  return `its class: ${[...classes.map(({ id }) => id), ...(role === 'source' ? ['webhook'] : [])].join(', ')}`;
}

/** The systems among the words of a name, as in `postgres-16`, or else a name with a similar spelling. */
function suggestSystems(name: string, role: Role): readonly string[] {
  const able = [...listNames(role).keys()];
  const named = name
    .split(/[\s_+/-]+/, 8)
    .flatMap((word) => listSystemsNamed(word).find((id) => able.includes(id)) ?? []);
  // A greater distance leads to another product, as from solace to slack.
  const similar = able.filter(
    (id) => Math.abs(id.length - name.length) < 3 && editDistance(name.toLowerCase(), id) <= (id.length < 8 ? 1 : 2),
  );
  return [...new Set([...similar, ...named])];
}
