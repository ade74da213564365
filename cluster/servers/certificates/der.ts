/** A value in DER, the bytes of which certificates are made. Upstream: ITU-T X.690. */
export function der(tag: number, ...contents: readonly Buffer[]): Buffer {
  const content = Buffer.concat(contents);
  return Buffer.concat([Buffer.from([tag, ...lengthOf(content)]), content]);
}

/** Values in their order. */
export const sequence = (...values: readonly Buffer[]) => der(0x30, ...values);

/** An object identifier such as `2.5.29.17`. */
export function identifier(dotted: string): Buffer {
  const [first = 0, second = 0, ...others] = dotted.split('.').map(Number);
  return der(0x06, Buffer.from([first * 40 + second, ...others.flatMap(inSevens)]));
}

/** A moment to the second; years from 2050 have a form of their own. */
export function time(milliseconds: number): Buffer {
  const digits = new Date(milliseconds).toISOString().replace(/\.\d+|[^\dZ]/g, '');
  return digits < '2050' ? der(0x17, Buffer.from(digits.slice(2))) : der(0x18, Buffer.from(digits));
}

/** Bits that fill whole bytes. */
export const bits = (bytes: Buffer) => der(0x03, Buffer.from([0]), bytes);

/** Bytes that hold something else. */
export const octets = (bytes: Buffer) => der(0x04, bytes);

/** Seven bits a byte; the highest says that more follow. */
function inSevens(number: number): number[] {
  const bytes = [number % 128];
  for (let rest = Math.floor(number / 128); rest > 0; rest = Math.floor(rest / 128))
    bytes.unshift((rest % 128) + 128);
  return bytes;
}

function lengthOf({ length }: Buffer): number[] {
  if (length < 0x80) return [length];
  return length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
}
