/**
 * A value in DER, the binary encoding of certificates.
 * Upstream: ITU-T X.690.
 */
export interface DerValue {
  /** The ASN.1 type, such as 0x30 for a sequence. */
  readonly tag: number;
  readonly content: Uint8Array;
  /** The complete encoding: tag, length and content. */
  readonly raw: Uint8Array;
}

/** Parses consecutive DER values. Throws if the bytes aren't valid DER. */
export function readDer(bytes: Uint8Array): DerValue[] {
  const values: DerValue[] = [];
  for (let start = 0; start < bytes.length;) {
    const { length, from } = readLength(bytes, start + 1);
    const end = from + length;
    if (!(end <= bytes.length)) throw new Error('asn1: syntax error: data truncated');
    const content = bytes.subarray(from, end);
    const raw = bytes.subarray(start, end);
    values.push({ tag: bytes[start]!, content, raw });
    start = end;
  }
  return values;
}

/** Reads a length. From 128 up, the first byte gives the number of length bytes that follow. */
function readLength(bytes: Uint8Array, offset: number): { length: number; from: number } {
  const first = bytes[offset] ?? Number.NaN;
  if (!(first >= 0x80)) return { length: first, from: offset + 1 };
  const from = offset + 1 + (first & 0x7f);
  const length = bytes.subarray(offset + 1, from).reduce((sum, byte) => sum * 256 + byte, 0);
  return { length, from };
}

/** Decodes an object identifier to dotted notation, such as `2.5.4.3`. */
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
