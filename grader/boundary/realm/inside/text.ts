import { sealedHost } from './sealed-host.ts';
import { toBytes } from './to-bytes.ts';

/** The realm's TextEncoder, which encodes strings as UTF-8. */
export class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text: unknown = ''): Uint8Array {
    const input = `${text}`;
    const bytes = new Uint8Array(sealedHost.byteLength(input, 'utf8'));
    sealedHost.callBuffer('write', bytes, input);
    return bytes;
  }
}

/** The realm's TextDecoder, which supports the same encodings as Node's. */
export class TextDecoder {
  readonly encoding: string;
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;

  constructor(label: unknown = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    this.encoding = sealedHost.resolveEncoding(`${label}`);
    this.fatal = fatal;
    this.ignoreBOM = ignoreBOM;
  }

  decode(input: unknown = new Uint8Array()): string {
    return sealedHost.decode(toBytes(input), this.encoding, this.fatal, this.ignoreBOM);
  }
}

/** Encodes a binary string as base64. */
export function btoa(text: unknown): string {
  return sealedHost.btoa(`${text}`);
}

/** Decodes base64 to a binary string. */
export function atob(text: unknown): string {
  return sealedHost.atob(`${text}`);
}
