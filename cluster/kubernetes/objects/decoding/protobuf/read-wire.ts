/** A field as protobuf sends it: its number, and a whole number or bytes. */
export interface WireField {
  readonly number: number;
  readonly value: bigint | Uint8Array;
}

/** Takes a message apart. Throws Error for bytes that are none. Upstream: protobuf.dev/programming-guides/encoding. */
export function readWire(bytes: Uint8Array): WireField[] {
  const fields: WireField[] = [];
  let at = 0;
  const take = (length: number): Uint8Array => {
    if (at + length > bytes.length) throw new Error('unexpected EOF');
    at += length;
    return bytes.subarray(at - length, at);
  };
  const readNumber = (): bigint => {
    let number = 0n;
    for (let shift = 0n; ; shift += 7n) {
      if (shift >= 64n) throw new Error('proto: integer overflow');
      const [byte = 0] = take(1);
      number |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asUintN(64, number);
    }
  };
  while (at < bytes.length) {
    const tag = Number(readNumber());
    const [number, wireType] = [tag >>> 3, tag & 7];
    if (number === 0) throw new Error(`proto: illegal tag 0 (wire type ${wireType})`);
    if (wireType === 0) fields.push({ number, value: readNumber() });
    else if (wireType === 2) fields.push({ number, value: take(Number(readNumber())) });
    // Nothing in the API has a fixed length.
    else if (wireType === 1 || wireType === 5) take(wireType === 1 ? 8 : 4);
    else throw new Error(`proto: illegal wireType ${wireType}`);
  }
  return fields;
}
