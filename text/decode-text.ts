/** Decodes UTF-8, or UTF-16 with a byte-order mark, which some Windows editors save. */
export function decodeText(bytes: Uint8Array): string {
  const isUtf16 = bytes[0]! + bytes[1]! === 0xff + 0xfe;
  const encoding = isUtf16 ? (bytes[0] === 0xff ? 'utf-16le' : 'utf-16be') : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}
