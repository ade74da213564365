/** A binary-to-text encoding in which each character represents `bits` bits. */
export interface Alphabet {
  readonly characters: string;
  readonly bits: 5 | 6;
  /** The output is padded with `=` to a multiple of this length. 0 means no padding. */
  readonly group: 0 | 4 | 8;
}

/** Encodes bytes, or a string's UTF-8 bytes, most significant bit first. Pads the last character with zero bits. */
export function encodeBytes(
  data: string | Uint8Array,
  { characters, bits, group }: Alphabet,
): string {
  const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : data;
  const mask = (1 << bits) - 1;
  let text = '';
  let buffer = 0;
  let bitCount = 0;
  for (const byte of bytes) {
    buffer = ((buffer << 8) | byte) & 0xffff;
    bitCount += 8;
    while (bitCount >= bits) {
      bitCount -= bits;
      text += characters[(buffer >> bitCount) & mask];
    }
  }
  if (bitCount > 0) text += characters[(buffer << (bits - bitCount)) & mask];
  return group === 0 ? text : text.padEnd(Math.ceil(text.length / group) * group, '=');
}

/** Reverses encodeBytes. Throws Error for input it can't have produced, ignoring spare bits. */
export function decodeText(text: string, alphabet: Alphabet): Uint8Array {
  const { characters, bits, group } = alphabet;
  const end = unpaddedLength(text, group);
  const bytes = new Uint8Array(Math.floor((end * bits) / 8));
  let buffer = 0;
  let bitCount = 0;
  let written = 0;
  for (let i = 0; i < end; i++) {
    const value = characters.indexOf(text[i]!);
    if (value < 0) throw corruptInputError(i);
    buffer = ((buffer << bits) | value) & 0xffff;
    bitCount += bits;
    if (bitCount < 8) continue;
    bitCount -= 8;
    bytes[written++] = buffer >> bitCount;
  }
  // Go reports the start of an incomplete group, or the end of the input if the group is partly padded.
  if (group > 0 && text.length % group !== 0)
    throw corruptInputError(end < text.length ? text.length : end - (end % group));
  // No encoder produces a final character that doesn't contribute to a byte.
  if (bitCount >= bits) throw corruptInputError(end);
  return bytes;
}

function unpaddedLength(text: string, group: number): number {
  if (group === 0) return text.length;
  return text.length - (/=*$/.exec(text)![0].length % group);
}

/** Uses the message from Go's encoding/base64, which the apiserver passes through. */
function corruptInputError(offset: number): Error {
  return new Error(`illegal base64 data at input byte ${offset}`);
}
