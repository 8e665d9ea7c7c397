const prefix = 'DEDUP_PLANNER_';

/** @param {string} name */
export const readVariable = (name) => process.env[name]?.trim() ?? '';

/** @param {string} name as in action.yml */
export const readInput = (name) => readVariable(prefix + name.toUpperCase().replaceAll('-', '_'));

/** @param {string} name */
export const readLines = (name) =>
  readInput(name)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');

/** For child processes, which have no use for the tokens among the inputs. */
export const withoutInputs = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !name.startsWith(prefix)),
);

/**
 * Hides the tokens, because fetch quotes a header that it rejects.
 * @param {unknown} error
 * @returns {string}
 */
export function describeError(error) {
  const cause = error instanceof Error && error.cause !== undefined ? `: ${describeError(error.cause)}` : '';
  const message = error instanceof Error ? error.message : String(error);
  const tokens = [...readLines('token'), ...readLines('fetch-token')];
  return tokens.reduce((text, token) => text.replaceAll(token, '***'), message) + cause;
}
