/** Returns the bytes of an ArrayBuffer or a view, without copying them. */
export function toBytes(input: unknown): Uint8Array {
  if (ArrayBuffer.isView(input))
    return new Uint8Array(input.buffer, input.byteOffset, input.byteLength);
  if (input instanceof ArrayBuffer) return new Uint8Array(input);
  throw new TypeError(`Expected an ArrayBuffer or a typed array, got ${typeof input}`);
}
