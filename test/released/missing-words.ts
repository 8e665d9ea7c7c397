/** Gives the key check of a released script the words for a missing value, which it accepted up to 0.8.0. */
export const addMissingWords = (script: string): string =>
  script.replace("NOT IN ('', ", "$&'undefined', 'null', 'NULL', 'None', 'nil', '<nil>', '(null)', 'NaN', 'nan', ");
