/** Returns the encoding that a file's byte-order mark announces, if it starts with one. */
export function readByteOrderMark(
  bytes: Uint8Array,
): 'utf-8' | 'utf-16le' | 'utf-16be' | undefined {
  const [first, second, third] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined;
}

/** Decodes UTF-8, or UTF-16 with a byte-order mark, which some Windows editors save. Drops the mark. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(readByteOrderMark(bytes)).decode(bytes);
}
