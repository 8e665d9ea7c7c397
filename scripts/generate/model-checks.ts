import { allDesigns, listDesignNames } from '../../src/model/index.ts';
import { readDefault } from '../../src/profile/system-defaults.ts';
import type { ModelChecks } from './system-schema.ts';

function findValueProblem(path: string, written: string): string | undefined {
  const reading = readDefault(path, written);
  return reading?.ok === false ? `"${written}" is not a value of ${path}: ${reading.problems[0]?.message}` : undefined;
}

export const modelChecks: ModelChecks = {
  findValueProblem,
  designs: [...new Set(allDesigns.flatMap(listDesignNames))],
};
