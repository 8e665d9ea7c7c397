// Looks up the product names that users write for brokers, databases and services, in any common spelling.
import { systemNames } from '../../generated/names.ts';
import type { SystemName } from './system.ts';

export { systemNames };

const vendor = /^(?:amazon|aws|azure|microsoft|google(?:[ -]cloud)?|gcp|apache)[ _-]/i;

const fold = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[ _./-]/g, '');

/** A name without its case, separators and vendor: `Azure Service Bus` is `servicebus`. */
export const simplifyName = (name: string): string => fold(name.normalize('NFKC').replace(vendor, ''));

const byWord = new Map<string, readonly SystemName[]>();
for (const entry of systemNames)
  for (const word of entry.words.map(fold)) byWord.set(word, [...(byWord.get(word) ?? []), entry]);

/**
 * The entries of `systemNames` that match a name. The vendor prefix is ignored only if nothing matches with it, because
 * Azure SQL is not Google Cloud SQL.
 */
export const listMeanings = (name: string = ''): readonly SystemName[] =>
  byWord.get(fold(name)) ?? byWord.get(fold(name).replace(/^google/, '')) ?? byWord.get(simplifyName(name)) ?? [];
