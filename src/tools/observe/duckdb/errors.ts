import { messageOf, StoreError } from '../../connections/driver.ts';
import { InputError } from '../../../errors/input-error.ts';
import type { FileGroup } from '../files/prepare-files.ts';
import { createDiskFullError } from '../files/workspace.ts';

/** Whether DuckDB failed because of a file's content. */
export const isContentError = (error: unknown): boolean =>
  /^(?:Invalid Input|Invalid|Conversion|Serialization|Not implemented) Error:/.test(messageOf(error));

/** Replaces DuckDB's message, which quotes lines and keys, with one that contains no data. */
export function translateError(error: unknown, group?: FileGroup): unknown {
  if (error instanceof InputError || error instanceof StoreError) return error;
  const text = messageOf(error);
  const kind = /^([A-Z][A-Za-z ]*) Error:/.exec(text)?.[1];
  if (
    !isContentError(error) &&
    /no space left|EDQUOT|EFBIG|failed to offload|max_temp_directory_size|could not write/i.test(text)
  ) {
    return createDiskFullError();
  }
  if (kind === 'Out of Memory') {
    return new StoreError(
      'full',
      'the memory limit is too small for this log',
      'increase --memory, or use --sample 1/64',
    );
  }
  if (kind === undefined) return error;
  if (group === undefined || !(isContentError(error) || kind === 'IO'))
    return new Error(`DuckDB failed (${kind} error)`);
  const place = group.files.find(({ path }) => text.includes(path))?.name ?? group.name;
  if (text.includes('maximum_object_size')) {
    const example = "jq -c '.events[]' FILE | dedup-planner observe - --key id --time ts";
    return new InputError([
      { place, message: 'a JSON document is larger than 16 MiB', expected: 'one event per line', example },
    ]);
  }
  const format = { parquet: 'Parquet', csv: 'CSV', json: 'JSON' }[group.layout.format];
  return new InputError([
    {
      place,
      message: `is truncated or is not valid ${format}`,
      expected: 'a complete export that is no longer being written',
    },
  ]);
}
