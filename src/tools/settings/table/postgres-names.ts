/** NAMEDATALEN - 1. */
const longestName = 63;

/** Cuts at a character boundary. */
const clip = (name: string, bytes: number): string =>
  name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(bytes)).read);

/** The name that PostgreSQL generates. Like its makeObjectName, this shortens the longer part until the name fits. */
export function generateName(table: string, columns: readonly string[], label: string): string {
  const detail = columns.join('_');
  const room = longestName - label.length - (detail === '' ? 1 : 2);
  let [first, second] = [Buffer.byteLength(table), Buffer.byteLength(detail)];
  while (first + second > room) {
    if (first > second) first -= 1;
    else second -= 1;
  }
  return [clip(table, first), clip(detail, second), label].filter((part) => part !== '').join('_');
}
