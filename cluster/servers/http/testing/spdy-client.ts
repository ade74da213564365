import type { Duplex } from 'node:stream';
import { encodeFrame, readFrames } from '../spdy/frame.ts';
import { HeaderWriter, type StreamHeaders } from '../spdy/header-block.ts';
import { SpdyStream } from '../spdy/stream.ts';

/** The client side of SPDY/3.1. */
export class SpdyClient {
  readonly #writer = new HeaderWriter();
  readonly #streams = new Map<number, SpdyStream>();
  /** The IDs of the ping replies received. */
  readonly pings: number[] = [];

  constructor(readonly transport: Duplex) {
    transport.on('error', () => {});
    this.#readAll().catch(() => {});
  }

  open(headers: StreamHeaders): SpdyStream {
    const id = this.#streams.size * 2 + 1;
    const stream = new SpdyStream(id, headers, this.transport);
    this.#streams.set(id, stream);
    const block = this.#writer.write(headers);
    this.transport.write(encodeFrame({ type: 'open', stream: id, last: false, headers: block }));
    return stream;
  }

  ping(id: number): void {
    this.transport.write(encodeFrame({ type: 'ping', id }));
  }

  async #readAll(): Promise<void> {
    for await (const frame of readFrames(this.transport)) {
      if (frame.type === 'data') await this.#streams.get(frame.stream)?.receive(frame);
      if (frame.type === 'reset') this.#streams.get(frame.stream)?.reset();
      if (frame.type === 'ping') this.pings.push(frame.id);
    }
  }
}
