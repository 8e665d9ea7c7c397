/** The labelled fields that kafka-console-consumer prints first. The character after them is the field separator. */
const metadata =
  /^(?:(?:CreateTime|LogAppendTime):(?<ts>-?\d+)|NO_TIMESTAMP)(?<separator>\t| ?[^\w\s]+? ?(?=[\w{"[])| )(?:Partition:(?<partition>\d+)\k<separator>)?(?:Offset:(?<offset>\d+)\k<separator>)?(?:(?:Delivery|Epoch):\w+\k<separator>)*(?<rest>.*)$/s;

/**
 * Recognizes the output of kafka-console-consumer with print.timestamp=true.
 * @returns how many of the unlabelled fields (headers, key, value) it has
 */
export function countConsoleFields(lines: readonly string[]): number | undefined {
  const counts = lines.slice(0, 200).flatMap((line) => {
    const { rest, separator = '' } = metadata.exec(line)?.groups ?? {};
    if (rest === undefined) return [];
    const fields = rest.split(separator);
    // A value may contain the separator, so three fields count only if the first one is a header list.
    return [Math.min(fields.length, /^NO_HEADERS$|^[\w.-]+:/.test(fields[0] ?? '') ? 3 : 2)];
  });
  // The last line of a preview may be incomplete.
  return counts.length === 0 ? undefined : Math.min(...(counts.length > 1 ? counts.slice(0, -1) : counts));
}

/** Converts console consumer output to NDJSON. Other lines become `null`, which is counted as malformed. */
export async function* convertConsoleOutput(
  batches: AsyncIterable<readonly string[]>,
  fieldCount: number,
): AsyncIterable<string> {
  for await (const lines of batches) {
    yield lines.map((line) => (line.trim() === '' ? '' : `${JSON.stringify(parseLine(line, fieldCount))}\n`)).join('');
  }
}

/** Field names follow `kcat -J`, so that the same flags work for both tools. */
function parseLine(line: string, fieldCount: number): object | null {
  const { ts, partition, offset, rest, separator = '' } = metadata.exec(line)?.groups ?? {};
  const fields = rest?.split(separator) ?? [];
  if (fields.length < fieldCount) return null;
  const [first = '', second] = fields;
  // With two fields, `order:17` can be a key or a header, so it is offered as both.
  const headers = (fieldCount > 1 ? first.split(',') : []).flatMap(
    (header) => /^([\w.-]+):(.*)$/.exec(header)?.slice(1) ?? [],
  );
  const key = fieldCount === 3 ? second : first;
  const hasKey = key !== 'NO_HEADERS' && (fieldCount > 1 || !first.startsWith('{'));
  return {
    ts,
    partition,
    offset,
    headers,
    key: hasKey ? key : undefined,
    payload: fields.slice(fieldCount - 1).join(separator),
  };
}
