// Upstream: https://protobuf.dev/programming-guides/encoding/. The errors are those of Go's decoder.

/** A field in protobuf's wire format: its number, and a varint or bytes. */
export interface WireField {
  readonly number: number;
  readonly value: bigint | Uint8Array;
}

/** Splits a protobuf message into its fields. Throws RangeError if it's malformed. */
export function readWire(bytes: Uint8Array): WireField[] {
  const fields: WireField[] = [];
  const reader = new Reader(bytes);
  while (!reader.atEnd) {
    const tag = Number(reader.varint());
    const number = tag >>> 3;
    const wireType = tag & 7;
    if (number === 0) throw new RangeError(`proto: illegal tag 0 (wire type ${wireType})`);
    if (wireType === 0) fields.push({ number, value: reader.varint() });
    else if (wireType === 2) fields.push({ number, value: reader.take(Number(reader.varint())) });
    // Skip fixed-width fields, which neither Kubernetes nor etcd uses.
    else if (wireType === 1 || wireType === 5) reader.take(wireType === 1 ? 8 : 4);
    else throw new RangeError(`proto: illegal wireType ${wireType}`);
  }
  return fields;
}

/** Splits a packed repeated field into its varints. Throws RangeError if it's malformed. */
export function readPacked(bytes: Uint8Array): bigint[] {
  const values: bigint[] = [];
  for (const reader = new Reader(bytes); !reader.atEnd;) values.push(reader.varint());
  return values;
}

/** Returns the value of the first field with this number. */
export function findWireValue(
  fields: readonly WireField[],
  fieldNumber: number,
): WireField['value'] | undefined {
  return fields.find(({ number }) => number === fieldNumber)?.value;
}

/** Interprets a varint as an int64. Values beyond 2^53 lose precision. */
export function toInteger(varint: bigint): number {
  return Number(BigInt.asIntN(64, varint));
}

class Reader {
  readonly #bytes: Uint8Array;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get atEnd(): boolean {
    return this.#offset >= this.#bytes.length;
  }

  varint(): bigint {
    let number = 0n;
    for (let shift = 0n; shift < 64n; shift += 7n) {
      if (this.atEnd) throw new RangeError('unexpected EOF');
      const byte = this.#bytes[this.#offset++]!;
      number |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asUintN(64, number);
    }
    throw new RangeError('proto: integer overflow');
  }

  take(length: number): Uint8Array {
    if (this.#offset + length > this.#bytes.length) throw new RangeError('unexpected EOF');
    this.#offset += length;
    return this.#bytes.subarray(this.#offset - length, this.#offset);
  }
}
