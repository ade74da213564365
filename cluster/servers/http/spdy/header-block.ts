import { constants, inflateRawSync } from 'node:zlib';
import { dictionary } from './dictionary.ts';

/** A stream's headers, by lowercase name. */
export type StreamHeaders = Readonly<Record<string, string>>;

/** The maximum distance of a deflate back-reference. */
const windowSize = 32 * 1024;
const maxBlockBytes = 64 * 1024;
/** A flag in zlib's second byte, meaning that a dictionary checksum follows. */
const dictionaryFlag = 0x20;

/**
 * Reads the header blocks of one direction of a connection. Together they form one zlib stream,
 * flushed at byte boundaries, so each block can be inflated separately with the preceding text as
 * its dictionary. Upstream: SPDY 3.1, section 2.6.10.
 */
export class HeaderReader {
  #history: Buffer | undefined;

  read(block: Buffer): StreamHeaders {
    const text = inflateRawSync(this.#history ? block : stripZlibHeader(block), {
      dictionary: this.#history ?? dictionary,
      finishFlush: constants.Z_SYNC_FLUSH,
      maxOutputLength: maxBlockBytes,
    });
    this.#history = Buffer.concat([this.#history ?? dictionary, text]).subarray(-windowSize);
    return parseHeaders(text);
  }
}

/**
 * Writes header blocks as uncompressed zlib data, so that no block depends on an earlier one. A
 * trailing empty deflate block makes the reader flush.
 */
export class HeaderWriter {
  #hasStarted = false;

  write(headers: StreamHeaders): Buffer {
    const entries = Object.entries(headers);
    const text = Buffer.concat([
      encodeUint32(entries.length),
      ...entries.flat().map(withLengthPrefix),
    ]);
    const head = this.#hasStarted ? [] : [Buffer.from([0x78, 0x01])];
    this.#hasStarted = true;
    return Buffer.concat([...head, encodeStoredBlock(text), encodeStoredBlock(Buffer.alloc(0))]);
  }
}

/** Strips the two-byte zlib header, plus four bytes if it has a dictionary checksum. */
function stripZlibHeader(block: Buffer): Buffer {
  return block.subarray((block[1] ?? 0) & dictionaryFlag ? 6 : 2);
}

function encodeStoredBlock(text: Buffer): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt16LE(text.length, 1);
  head.writeUInt16LE(0xffff - text.length, 3);
  return Buffer.concat([head, text]);
}

/**
 * Parses a header count followed by alternating names and values, each prefixed with its length.
 */
function parseHeaders(text: Buffer): StreamHeaders {
  const strings: string[] = [];
  for (let at = 4; at < text.length;) {
    const end = at + 4 + text.readUInt32BE(at);
    strings.push(text.toString('utf8', at + 4, end));
    at = end;
  }
  const names = strings.filter((_, at) => at % 2 === 0);
  return Object.fromEntries(
    names.map((name, at) => [name.toLowerCase(), strings[2 * at + 1] ?? '']),
  );
}

function withLengthPrefix(text: string): Buffer {
  const bytes = Buffer.from(text);
  return Buffer.concat([encodeUint32(bytes.length), bytes]);
}

function encodeUint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
