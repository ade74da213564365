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
  let held = 0;
  let count = 0;
  for (const byte of bytes) {
    held = ((held << 8) | byte) & 0xffff;
    count += 8;
    while (count >= bits) {
      count -= bits;
      text += characters[(held >> count) & mask];
    }
  }
  if (count > 0) text += characters[(held << (bits - count)) & mask];
  return group === 0 ? text : text.padEnd(Math.ceil(text.length / group) * group, '=');
}

/** Reverses encodeBytes. Throws Error for input it can't have produced, ignoring spare bits. */
export function decodeText(text: string, alphabet: Alphabet): Uint8Array {
  const { characters, bits, group } = alphabet;
  const end = unfilledLength(text, group);
  const bytes = new Uint8Array(Math.floor((end * bits) / 8));
  let held = 0;
  let count = 0;
  let written = 0;
  for (let i = 0; i < end; i++) {
    const value = characters.indexOf(text[i]!);
    if (value < 0) throw corrupt(i);
    held = ((held << bits) | value) & 0xffff;
    count += bits;
    if (count < 8) continue;
    count -= 8;
    bytes[written++] = held >> count;
  }
  // Go reports the start of an incomplete group, or the end of the input if the group is partly padded.
  if (group > 0 && text.length % group !== 0)
    throw corrupt(end < text.length ? text.length : end - (end % group));
  // No encoder produces a final character that doesn't contribute to a byte.
  if (count >= bits) throw corrupt(end);
  return bytes;
}

function unfilledLength(text: string, group: number): number {
  if (group === 0) return text.length;
  return text.length - (/=*$/.exec(text)![0].length % group);
}

/** Uses the message from Go's encoding/base64, which the apiserver passes through. */
function corrupt(at: number): Error {
  return new Error(`illegal base64 data at input byte ${at}`);
}
