import { readFileSync } from 'node:fs';
import { parseReferenceCases, type ReferenceCase } from '../documents/reference-case.ts';

/** Reads the cases shipped with the package. The package root is two folders up, in the sources and in the bundle. */
export const readReferenceCases = (): readonly ReferenceCase[] =>
  parseReferenceCases(readFileSync(new URL('../../cases/public-reports.json', import.meta.url), 'utf8'));
