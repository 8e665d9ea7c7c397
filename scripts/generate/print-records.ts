import type { SystemRecord } from '../../src/systems/system.ts';

export function printRecords(records: readonly SystemRecord[]): string {
  const { constants, expression } = printWithoutRepeats(records);
  return `import type { SystemRecord } from '../systems/system.ts';

${constants.join('\n')}

export const systemRecords: readonly SystemRecord[] = ${expression};`;
}

/** Declares each repeated object or long text once. Every run loads the records, and aliases multiply them. */
function printWithoutRepeats(root: unknown): { readonly constants: readonly string[]; readonly expression: string } {
  const counts = new Map<string, number>();
  function count(value: unknown): void {
    const json = JSON.stringify(value);
    const seen = counts.get(json) ?? 0;
    counts.set(json, seen + 1);
    if (seen === 0 && typeof value === 'object' && value !== null) Object.values(value).forEach(count);
  }
  const names = new Map<string, string>();
  const constants: string[] = [];
  function print(value: unknown): string {
    const json = JSON.stringify(value);
    if (json.length < 20 || counts.get(json) === 1) return printLiteral(value);
    const known = names.get(json);
    if (known !== undefined) return known;
    const literal = printLiteral(value);
    const name = `part${names.size}`;
    names.set(json, name);
    constants.push(`const ${name} = ${literal} as const;`);
    return name;
  }
  function printLiteral(value: unknown): string {
    if (Array.isArray(value)) return `[${value.map(print).join(', ')}]`;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    const entries = Object.entries(value).map(([key, each]) => `${JSON.stringify(key)}: ${print(each)}`);
    return `{ ${entries.join(', ')} }`;
  }
  count(root);
  return { expression: print(root), constants };
}
