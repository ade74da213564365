/** A value in DER, the form of certificates. Upstream: ITU-T X.690. */
export interface DerValue {
  /** What it is: 0x30 is a sequence. */
  readonly tag: number;
  readonly content: Uint8Array;
  /** The content with what stands before it. */
  readonly whole: Uint8Array;
}

/** The values that stand one after the other. Throws Error where the bytes are no DER. */
export function readDer(bytes: Uint8Array): DerValue[] {
  const values: DerValue[] = [];
  for (let start = 0; start < bytes.length; ) {
    const { length, from } = readLength(bytes, start + 1);
    const end = from + length;
    if (!(end <= bytes.length)) throw new Error('asn1: syntax error: data truncated');
    const [content, whole] = [bytes.subarray(from, end), bytes.subarray(start, end)];
    values.push({ tag: bytes[start]!, content, whole });
    start = end;
  }
  return values;
}

/** A length from 128 on says first of how many bytes it consists. */
function readLength(bytes: Uint8Array, at: number): { length: number; from: number } {
  const first = bytes[at] ?? Number.NaN;
  if (!(first >= 0x80)) return { length: first, from: at + 1 };
  const from = at + 1 + (first & 0x7f);
  const length = bytes.subarray(at + 1, from).reduce((sum, byte) => sum * 256 + byte, 0);
  return { length, from };
}

/** An object identifier as people write it: `2.5.4.3`. */
export function readIdentifier(content: Uint8Array): string {
  const numbers: number[] = [];
  let number = 0;
  for (const byte of content) {
    number = number * 128 + (byte & 0x7f);
    if (byte >= 0x80) continue;
    numbers.push(number);
    number = 0;
  }
  const [first = 0, ...others] = numbers;
  const root = Math.min(Math.floor(first / 40), 2);
  return [root, first - root * 40, ...others].join('.');
}
