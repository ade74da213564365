/** Some editors on Windows save UTF-16, which begins with a mark. */
export function decodeText(bytes: Uint8Array): string {
  const isWide = bytes[0]! + bytes[1]! === 0xff + 0xfe;
  const encoding = isWide ? (bytes[0] === 0xff ? 'utf-16le' : 'utf-16be') : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}
