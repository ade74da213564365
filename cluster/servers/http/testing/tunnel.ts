import { Duplex } from 'node:stream';

/**
 * The client side of a WebSocket as a byte stream. It doesn't use `ws`, which rejects the name of
 * kubectl's port forwarding protocol.
 */
export class Tunnel extends Duplex {
  readonly #socket: Duplex;
  #buffered = Buffer.alloc(0);

  constructor(socket: Duplex) {
    super();
    this.#socket = socket;
    socket.on('data', (data) => this.#receive(data));
    socket.on('error', () => {}).on('close', () => this.destroy());
  }

  override _read(): void {
    this.#socket.resume();
  }

  override _write(data: Buffer, _: BufferEncoding, done: () => void): void {
    // A binary frame with an eight-byte length and an all-zero mask.
    const header = Buffer.alloc(14);
    header.writeUInt16BE(0x82ff);
    header.writeBigUInt64BE(BigInt(data.length), 2);
    this.#socket.write(Buffer.concat([header, data]), done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket.destroy();
    done(error);
  }

  #receive(data: Buffer): void {
    this.#buffered = Buffer.concat([this.#buffered, data]);
    for (
      let end = messageEnd(this.#buffered);
      end <= this.#buffered.length;
      end = messageEnd(this.#buffered)
    ) {
      const start = getHeaderSize(this.#buffered);
      if (!this.push(this.#buffered.subarray(start, end))) this.#socket.pause();
      this.#buffered = this.#buffered.subarray(end);
    }
  }
}

function getHeaderSize(bytes: Buffer): number {
  return { 126: 4, 127: 10 }[bytes[1]!] ?? 2;
}

function messageEnd(bytes: Buffer): number {
  const size = getHeaderSize(bytes);
  if (bytes.length < Math.max(2, size)) return Number.POSITIVE_INFINITY;
  if (size === 2) return size + bytes[1]!;
  return size + (size === 4 ? bytes.readUInt16BE(2) : Number(bytes.readBigUInt64BE(2)));
}
