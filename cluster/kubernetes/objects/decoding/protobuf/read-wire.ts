/** A field in protobuf's wire format: its number, and a varint or bytes. */
export interface WireField {
  readonly number: number;
  readonly value: bigint | Uint8Array;
}

/**
 * Splits a protobuf message into its fields. Throws if it's malformed.
 * Upstream: protobuf.dev/programming-guides/encoding.
 */
export function readWire(bytes: Uint8Array): WireField[] {
  const fields: WireField[] = [];
  let offset = 0;
  const take = (length: number): Uint8Array => {
    if (offset + length > bytes.length) throw new Error('unexpected EOF');
    offset += length;
    return bytes.subarray(offset - length, offset);
  };
  const readVarint = (): bigint => {
    let number = 0n;
    for (let shift = 0n; ; shift += 7n) {
      if (shift >= 64n) throw new Error('proto: integer overflow');
      const [byte = 0] = take(1);
      number |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asUintN(64, number);
    }
  };
  while (offset < bytes.length) {
    const tag = Number(readVarint());
    const [number, wireType] = [tag >>> 3, tag & 7];
    if (number === 0) throw new Error(`proto: illegal tag 0 (wire type ${wireType})`);
    if (wireType === 0) fields.push({ number, value: readVarint() });
    else if (wireType === 2) fields.push({ number, value: take(Number(readVarint())) });
    // Skip fixed-width fields, which the API doesn't use.
    else if (wireType === 1 || wireType === 5) take(wireType === 1 ? 8 : 4);
    else throw new Error(`proto: illegal wireType ${wireType}`);
  }
  return fields;
}
