import type { Primitive } from '../host-functions.ts';
import { sealedHost } from './sealed-host.ts';

type Methods = Record<string, (...args: Primitive[]) => unknown>;

/** The realm's replacement for Node's Buffer. */
class Buffer extends Uint8Array {
  static override from(value: unknown, encoding?: unknown, length?: unknown): Buffer {
    if (typeof value === 'string') return fromText(value, encoding as string);
    if (value instanceof ArrayBuffer)
      return new Buffer(value, encoding as number, length as number);
    const { type, data = value } = (value ?? {}) as { type?: unknown; data?: unknown };
    const list = type === 'Buffer' ? data : value;
    if (typeof list !== 'object' || list === null)
      throw new TypeError(
        `Expected a string, an ArrayBuffer or an array of bytes, got ${typeof value}`,
      );
    return new Buffer(list as ArrayLike<number>);
  }

  static alloc(size: number, fill: Primitive = 0, encoding?: string): Buffer {
    const bytes = new Buffer(size);
    if (fill !== 0) sealedHost.callBuffer('fill', bytes, fill, encoding);
    return bytes;
  }

  static allocUnsafe(size: number): Buffer {
    return new Buffer(size);
  }

  /** Joins the buffers, truncating or zero-padding the result to `length`. */
  static concat(list: readonly Uint8Array[], length = totalLength(list)): Buffer {
    const joined = new Buffer(length);
    let offset = 0;
    for (const bytes of list) {
      if (offset >= length) break;
      joined.set(bytes.subarray(0, length - offset), offset);
      offset += bytes.length;
    }
    return joined;
  }

  static byteLength(value: string | ArrayBuffer | ArrayBufferView, encoding = 'utf8'): number {
    return typeof value === 'string' ? sealedHost.byteLength(value, encoding) : value.byteLength;
  }

  static isBuffer(value: unknown): boolean {
    return value instanceof Buffer;
  }

  static compare(a: Uint8Array, b: Uint8Array): Primitive {
    return sealedHost.callBuffer('compare', a, b);
  }

  /** Shares memory with the original, unlike `slice` on other typed arrays. */
  override slice(start?: number, end?: number): Buffer {
    return this.subarray(start, end) as Buffer;
  }

  toJSON(): object {
    return { type: 'Buffer', data: [...this] };
  }
}

/**
 * Returns the Buffer class, after adding all its missing methods as calls to Node's implementation.
 */
export function createBufferClass(): typeof Buffer {
  const prototype = Buffer.prototype as unknown as Methods;
  for (const name of JSON.parse(sealedHost.listBufferMethods()) as string[]) {
    if (!Object.hasOwn(prototype, name) && name !== 'subarray')
      prototype[name] = function (this: Buffer, ...args) {
        return sealedHost.callBuffer(name, this, ...args) ?? this;
      };
  }
  return Buffer;
}

function fromText(text: string, encoding = 'utf8'): Buffer {
  const bytes = new Buffer(sealedHost.byteLength(text, encoding));
  // For some encodings, the exact length is only known after writing.
  const written = sealedHost.callBuffer('write', bytes, text, encoding) as number;
  return bytes.slice(0, written);
}

function totalLength(list: readonly Uint8Array[]): number {
  return list.reduce((total, bytes) => total + bytes.length, 0);
}
