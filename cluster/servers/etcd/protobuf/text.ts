/**
 * Decodes bytes losslessly. In etcd, keys and values are bytes, but in this course they're strings.
 * A byte that isn't valid UTF-8 becomes a lone surrogate (U+DC80 for 0x80, up to U+DCFF), so that
 * it survives a round trip. Upstream: Python's PEP 383.
 */
export function decodeText(bytes: Buffer): string {
  const text = bytes.toString('utf8');
  // U+FFFD may mark an invalid byte, or may have been in the input.
  return text.includes('\ufffd') ? escapeStrayBytes(bytes) : text;
}

/** The inverse of `decodeText`. */
export function encodeText(text: string): Buffer {
  if (!/\p{Surrogate}/u.test(text)) return Buffer.from(text);
  const pieces = text.split(/(\p{Surrogate})/u);
  return Buffer.concat(
    pieces.map((piece) => (isStrayByte(piece) ? unescapeByte(piece) : Buffer.from(piece))),
  );
}

function isStrayByte(piece: string): boolean {
  return piece >= '\udc80' && piece <= '\udcff' && piece.length === 1;
}

function unescapeByte(piece: string): Buffer {
  return Buffer.of(piece.charCodeAt(0) - 0xdc00);
}

function escapeStrayBytes(bytes: Buffer): string {
  let text = '';
  let start = 0;
  for (let offset = 0; offset < bytes.length;) {
    const length = getSequenceLength(bytes, offset);
    if (length === 0) {
      text += bytes.toString('utf8', start, offset) + String.fromCharCode(0xdc00 + bytes[offset]!);
      start = offset + 1;
    }
    offset += length || 1;
  }
  return text + bytes.toString('utf8', start);
}

/**
 * Returns the length of the UTF-8 sequence at this offset, or 0 if it's invalid. Upstream: the
 * Unicode Standard, table 3-7.
 */
function getSequenceLength(bytes: Buffer, offset: number): number {
  const [first = 0, second = 0, third = 0, fourth = 0] = [...bytes.subarray(offset, offset + 4)];
  if (first < 0x80) return 1;
  if (first < 0xc2 || first > 0xf4) return 0;
  const [min, max] = secondByteRanges[first] ?? [0x80, 0xbf];
  if (second < min || second > max) return 0;
  if (first < 0xe0) return 2;
  if (!isContinuationByte(third)) return 0;
  if (first < 0xf0) return 3;
  return isContinuationByte(fourth) ? 4 : 0;
}

/** Lead bytes that allow a narrower range for the second byte. */
const secondByteRanges: Record<number, [number, number]> = {
  224: [0xa0, 0xbf],
  237: [0x80, 0x9f],
  240: [0x90, 0xbf],
  244: [0x80, 0x8f],
};

function isContinuationByte(byte: number): boolean {
  return byte >= 0x80 && byte <= 0xbf;
}
