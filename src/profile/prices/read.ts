import * as v from 'valibot';
import { type Fault, InputError } from '../../errors/input-error.ts';
import { findStore } from '../../model/index.ts';
import { billingModels, createPriceSchema, type PriceSource } from '../../model/inputs.ts';
import { findWord } from '../../units/index.ts';
import { FaultList } from '../fault-list.ts';
import type { ProfileText } from '../layers.ts';
import { fileProvenance } from '../provenance.ts';
import type { Tree } from '../tree.ts';
import { readYaml } from '../yaml-tree.ts';

/** @throws InputError with the line and column of each invalid value. */
export function readPriceFile({ name, text }: ProfileText): PriceSource {
  const provenance = fileProvenance(name);
  const syntax = new FaultList();
  const tree = readYaml(text, provenance, syntax, {
    expected: 'a price file in YAML or JSON',
    example: 'discount: 0.2',
  });
  if (tree === undefined || syntax.inOrder().length > 0) throw new InputError(syntax.inOrder());
  const faultAt = (path: readonly string[], message: string): Fault => ({
    ...provenance.where(path.reduce(descend, tree).position, path.join('.')),
    message,
  });
  if (tree.kind !== 'mapping') throw new InputError([faultAt([], 'must be a mapping, such as "discount: 0.2"')]);
  const result = v.safeParse(createPriceSchema(), toValue(tree, []));
  if (result.success) return { name, content: result.output, faultAt };
  throw new InputError(
    result.issues.map((issue) => faultAt(issue.path?.map(({ key }) => String(key)) ?? [], describeIssue(issue))),
  );
}

function describeIssue({ type, expected, received, message }: v.BaseIssue<unknown>): string {
  if (expected === 'never') return `unknown key ${received}. Run "dedup-planner schema prices" for the valid keys.`;
  if (type === 'strict_object' || type === 'record') return 'must be a mapping';
  return type === 'array' ? 'must be a list' : message;
}

const descend = (tree: Tree, key: string): Tree =>
  (tree.kind === 'mapping' ? tree.entries.find((entry) => entry.key === key)?.value : undefined) ?? tree;

/**
 * Converts the YAML tree to plain values for validation. The tree keeps scalars as written, so numbers are parsed here.
 */
function toValue(tree: Tree, path: readonly string[]): unknown {
  if (tree.kind === 'empty') return isSection(path) ? {} : null;
  if (tree.kind === 'list') return tree.items.map((item) => toValue(item, path));
  if (tree.kind === 'mapping')
    return Object.fromEntries(tree.entries.map(({ key, value }) => [key, toValue(value, [...path, key])]));
  const written = String(tree.value);
  if (written.trim() !== '' && Number.isFinite(Number(written))) return Number(written);
  // Escapes in a quoted string must not reach the terminal.
  return spellValue(written.replaceAll(/[\p{Cc}\p{Cf}]/gu, ' '), path);
}

/** Whether a key holds a mapping, which is empty if all its entries are commented out. */
const isSection = ([top, _service, key = '', ...rest]: readonly string[]): boolean =>
  top === 'services' &&
  ['', 'prices', 'rules', 'instances'].includes(key) &&
  rest.length <= Number(key === 'instances');

/** Gives a value from a fixed list the letter case that the schema has. */
function spellValue(text: string, path: readonly string[]): string {
  const [key, section] = path.toReversed();
  if (key === 'currency') return text.toUpperCase();
  if (key === 'stores') return findStore(text) ? text.toLowerCase() : text;
  if (key === 'billing') return findWord(text, billingModels) ?? text;
  return key === 'hourly' || section === 'prices' ? (findWord(text, ['unknown']) ?? text) : text;
}
