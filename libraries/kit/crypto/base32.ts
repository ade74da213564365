import { encodeBytes } from './radix.ts';

const lowercaseAlphabet = 'abcdefghijklmnopqrstuvwxyz234567';

/** Options for base32 encoding. The default is uppercase with padding, as in Go's base32.StdEncoding and kube-proxy. */
export interface Base32Options {
  readonly lowerCase?: boolean;
  /** Whether to pad with `=` to a multiple of 8 characters. Defaults to true. */
  readonly padding?: boolean;
}

/** Encodes bytes as base32. A string is first encoded as UTF-8. See RFC 4648, section 6. */
export function base32(data: string | Uint8Array, options: Base32Options = {}): string {
  const { lowerCase = false, padding = true } = options;
  const characters = lowerCase ? lowercaseAlphabet : lowercaseAlphabet.toUpperCase();
  return encodeBytes(data, { characters, bits: 5, group: padding ? 8 : 0 });
}
