import { Duplex } from 'node:stream';

/** The client's side of a WebSocket as a stream of bytes, without the checks of `ws`, which refuses the name of kubectl's protocol for ports. */
export class Tunnel extends Duplex {
  readonly #socket: Duplex;
  #held = Buffer.alloc(0);

  constructor(socket: Duplex) {
    super();
    this.#socket = socket;
    socket.on('data', (data) => this.#take(data));
    socket.on('error', () => {}).on('close', () => this.destroy());
  }

  override _read(): void {
    this.#socket.resume();
  }

  override _write(data: Buffer, _: BufferEncoding, done: () => void): void {
    // Binary, with a length of eight bytes and a mask that changes nothing.
    const head = Buffer.alloc(14);
    head.writeUInt16BE(0x82ff);
    head.writeBigUInt64BE(BigInt(data.length), 2);
    this.#socket.write(Buffer.concat([head, data]), done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket.destroy();
    done(error);
  }

  #take(data: Buffer): void {
    this.#held = Buffer.concat([this.#held, data]);
    for (let end = messageEnd(this.#held); end <= this.#held.length; end = messageEnd(this.#held)) {
      const start = headSize(this.#held);
      if (!this.push(this.#held.subarray(start, end))) this.#socket.pause();
      this.#held = this.#held.subarray(end);
    }
  }
}

function headSize(bytes: Buffer): number {
  return { 126: 4, 127: 10 }[bytes[1]!] ?? 2;
}

function messageEnd(bytes: Buffer): number {
  const size = headSize(bytes);
  if (bytes.length < Math.max(2, size)) return Number.POSITIVE_INFINITY;
  if (size === 2) return size + bytes[1]!;
  return size + (size === 4 ? bytes.readUInt16BE(2) : Number(bytes.readBigUInt64BE(2)));
}
