/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, which PowerShell writes when it redirects output to a file. Returns
 * undefined for invalid UTF-8.
 */
export function decodeUnicode(bytes: Uint8Array): string | undefined {
  const encoding = detectBomEncoding(bytes);
  try {
    // Only UTF-8 is decoded strictly. In UTF-16, a truncated or invalid character becomes U+FFFD.
    return new TextDecoder(encoding, { fatal: encoding === 'utf-8' }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Detects the encoding from the byte order mark. Without a UTF-16 mark, the encoding is UTF-8. */
export function detectBomEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Decodes a stream of UTF-8, or of UTF-16 with a byte order mark. An invalid byte becomes U+FFFD. */
export async function* decodeStream(chunks: AsyncIterable<Uint8Array>): AsyncIterable<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const chunk of chunks) {
    decoder ??= new TextDecoder(detectBomEncoding(chunk));
    yield decoder.decode(chunk, { stream: true });
  }
  yield decoder?.decode() ?? '';
}
