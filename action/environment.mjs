const prefix = 'DEDUP_PLANNER_';

/** @param {string} name */
export const readVariable = (name) => process.env[name]?.trim() ?? '';

/**
 * Reads an input of the action: `fetch-token` is in the variable DEDUP_PLANNER_FETCH_TOKEN.
 * @param {string} name the name of the input in action.yml
 */
export const readInput = (name) => readVariable(prefix + name.toUpperCase().replaceAll('-', '_'));

/** @param {string} name */
export const readLines = (name) =>
  readInput(name)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');

/** The environment for child processes. It omits the action's inputs, because they include access tokens. */
export const childEnvironment = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !name.startsWith(prefix)),
);

/**
 * Returns the message of an error and its causes, with access tokens masked. `fetch` includes the value of an invalid
 * header in its error message, which could leak a token.
 * @param {unknown} error
 * @returns {string}
 */
export function describeError(error) {
  const cause = error instanceof Error && error.cause !== undefined ? `: ${describeError(error.cause)}` : '';
  const message = error instanceof Error ? error.message : String(error);
  const tokens = [...readLines('token'), ...readLines('fetch-token')];
  return tokens.reduce((text, token) => text.replaceAll(token, '***'), message) + cause;
}
