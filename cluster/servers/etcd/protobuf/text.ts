/**
 * Keys and values are bytes, and in this course they are text. A byte that is no UTF-8 becomes a lone surrogate (U+DC80 for
 * 0x80, up to U+DCFF), so that it comes back as it was. Upstream: Python's PEP 383.
 */
export function textOf(bytes: Buffer): string {
  const text = bytes.toString('utf8');
  // The character that stands for damage can also have been sent.
  return text.includes('\ufffd') ? escapeStrayBytes(bytes) : text;
}

/** The bytes again. */
export function bytesOf(text: string): Buffer {
  if (!/\p{Surrogate}/u.test(text)) return Buffer.from(text);
  const pieces = text.split(/(\p{Surrogate})/u);
  return Buffer.concat(
    pieces.map((piece) => (isStrayByte(piece) ? strayByte(piece) : Buffer.from(piece))),
  );
}

function isStrayByte(piece: string): boolean {
  return piece >= '\udc80' && piece <= '\udcff' && piece.length === 1;
}

function strayByte(piece: string): Buffer {
  return Buffer.of(piece.charCodeAt(0) - 0xdc00);
}

function escapeStrayBytes(bytes: Buffer): string {
  let text = '';
  let start = 0;
  for (let at = 0; at < bytes.length; ) {
    const length = characterAt(bytes, at);
    if (length === 0) {
      text += bytes.toString('utf8', start, at) + String.fromCharCode(0xdc00 + bytes[at]!);
      start = at + 1;
    }
    at += length || 1;
  }
  return text + bytes.toString('utf8', start);
}

/** How many bytes the character has that begins here; 0 if none does. Upstream: the Unicode Standard, table 3-7. */
function characterAt(bytes: Buffer, at: number): number {
  const [first = 0, second = 0, third = 0, fourth = 0] = [...bytes.subarray(at, at + 4)];
  if (first < 0x80) return 1;
  if (first < 0xc2 || first > 0xf4) return 0;
  const [least, most] = secondByte[first] ?? [0x80, 0xbf];
  if (second < least || second > most) return 0;
  if (first < 0xe0) return 2;
  if (!follows(third)) return 0;
  if (first < 0xf0) return 3;
  return follows(fourth) ? 4 : 0;
}

/** Where fewer second bytes are allowed. */
const secondByte: Record<number, [number, number]> = {
  224: [0xa0, 0xbf],
  237: [0x80, 0x9f],
  240: [0x90, 0xbf],
  244: [0x80, 0x8f],
};

function follows(byte: number): boolean {
  return byte >= 0x80 && byte <= 0xbf;
}
