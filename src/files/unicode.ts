/**
 * The text of bytes in UTF-8, or in UTF-16 with a byte order mark, as PowerShell writes what a program prints; undefined for
 * other bytes. It stands alone since commands that read no settings need it as well.
 */
export function unicodeText(bytes: Uint8Array): string | undefined {
  const encoding = encodingOf(bytes);
  try {
    // Half a letter at the end of UTF-16 is shown as what it is.
    return new TextDecoder(encoding, { fatal: encoding === 'utf-8' }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** How text is written, by the mark that it begins with. */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Decodes a stream like `unicodeText`, except that an invalid byte becomes U+FFFD. */
export async function* decodeStream(pieces: AsyncIterable<Uint8Array>): AsyncIterable<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const piece of pieces) {
    decoder ??= new TextDecoder(encodingOf(piece));
    yield decoder.decode(piece, { stream: true });
  }
  yield decoder?.decode() ?? '';
}
