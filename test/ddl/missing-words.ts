/** Gives the key check of a released script the words for a missing value, which it accepted up to 0.8.0. */
export const addMissingWords = (script: string): string =>
  script.replace("NOT IN ('', ", "$&'undefined', 'null', 'NULL', 'None', 'nil', '<nil>', '(null)', 'NaN', 'nan', ");

/** Removes the list of invalid keys and the sentence about it, so that any `undefined` or `NaN` that is left is a bug. */
export const omitMissingWords = (script: string): string =>
  script.replaceAll(
    /undefined[', |]+null[', |]+NULL[', |]+None[', |]+nil.{15,25}NaN|"undefined"[-\s]+or[-\s]+"null"/g,
    '',
  );
