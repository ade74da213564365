import { constants, inflateRawSync } from 'node:zlib';
import { dictionary } from './dictionary.ts';

/** The headers of a stream, by their names in lower case. */
export type StreamHeaders = Readonly<Record<string, string>>;

/** As far as compressed bytes can point back. */
const windowSize = 32 * 1024;
const longestBlock = 64 * 1024;
/** In zlib's second byte: the checksum of a dictionary follows. */
const dictionaryFlag = 0x20;

/**
 * Reads the header blocks of one direction of a connection. All are one compressed text, cut where bytes end:
 * so each can be read by itself with what came before as its dictionary. Upstream: SPDY 3.1, section 2.6.10.
 */
export class HeaderReader {
  #before: Buffer | undefined;

  read(block: Buffer): StreamHeaders {
    const text = inflateRawSync(this.#before ? block : withoutHead(block), {
      dictionary: this.#before ?? dictionary,
      finishFlush: constants.Z_SYNC_FLUSH,
      maxOutputLength: longestBlock,
    });
    this.#before = Buffer.concat([this.#before ?? dictionary, text]).subarray(-windowSize);
    return parseHeaders(text);
  }
}

/**
 * Writes header blocks without compressing them, which zlib allows: so none depends on the one before.
 * An empty part at the end makes the reader look at what it has.
 */
export class HeaderWriter {
  #begun = false;

  write(headers: StreamHeaders): Buffer {
    const entries = Object.entries(headers);
    const text = Buffer.concat([number(entries.length), ...entries.flat().map(counted)]);
    const head = this.#begun ? [] : [Buffer.from([0x78, 0x01])];
    this.#begun = true;
    return Buffer.concat([...head, storedPart(text), storedPart(Buffer.alloc(0))]);
  }
}

/** zlib begins with two bytes of its own, and four for a dictionary. */
function withoutHead(block: Buffer): Buffer {
  return block.subarray((block[1] ?? 0) & dictionaryFlag ? 6 : 2);
}

function storedPart(text: Buffer): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt16LE(text.length, 1);
  head.writeUInt16LE(0xffff - text.length, 3);
  return Buffer.concat([head, text]);
}

/** The number of headers, then names and values in turn, each after its length. */
function parseHeaders(text: Buffer): StreamHeaders {
  const texts: string[] = [];
  for (let at = 4; at < text.length; ) {
    const end = at + 4 + text.readUInt32BE(at);
    texts.push(text.toString('utf8', at + 4, end));
    at = end;
  }
  const names = texts.filter((_, at) => at % 2 === 0);
  return Object.fromEntries(names.map((name, at) => [name.toLowerCase(), texts[2 * at + 1] ?? '']));
}

function counted(text: string): Buffer {
  const bytes = Buffer.from(text);
  return Buffer.concat([number(bytes.length), bytes]);
}

function number(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
