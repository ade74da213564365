/** Encodes a value in DER, the binary format of certificates. Upstream: ITU-T X.690. */
export function der(tag: number, ...contents: readonly Buffer[]): Buffer {
  const content = Buffer.concat(contents);
  return Buffer.concat([Buffer.from([tag, ...encodeLength(content)]), content]);
}

/** Encodes a SEQUENCE. */
export const sequence = (...values: readonly Buffer[]) => der(0x30, ...values);

/** Encodes an OBJECT IDENTIFIER such as `2.5.29.17`. */
export function objectIdentifier(dotted: string): Buffer {
  const [first = 0, second = 0, ...others] = dotted.split('.').map(Number);
  return der(0x06, Buffer.from([first * 40 + second, ...others.flatMap(toBase128)]));
}

/** Encodes a time to the second: as UTCTime, or as GeneralizedTime from 2050 on. */
export function time(milliseconds: number): Buffer {
  const digits = new Date(milliseconds).toISOString().replace(/\.\d+|[^\dZ]/g, '');
  return digits < '2050' ? der(0x17, Buffer.from(digits.slice(2))) : der(0x18, Buffer.from(digits));
}

/** Encodes a BIT STRING of whole bytes. */
export const bitString = (bytes: Buffer) => der(0x03, Buffer.from([0]), bytes);

/** Encodes an OCTET STRING. */
export const octetString = (bytes: Buffer) => der(0x04, bytes);

/** Encodes a number with seven bits per byte. The high bit means that more bytes follow. */
function toBase128(number: number): number[] {
  const bytes = [number % 128];
  for (let rest = Math.floor(number / 128); rest > 0; rest = Math.floor(rest / 128))
    bytes.unshift((rest % 128) + 128);
  return bytes;
}

function encodeLength({ length }: Buffer): number[] {
  if (length < 0x80) return [length];
  return length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
}
