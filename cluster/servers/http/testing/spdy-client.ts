import type { Duplex } from 'node:stream';
import { encodeFrame, readFrames } from '../spdy/frame.ts';
import { HeaderWriter, type StreamHeaders } from '../spdy/header-block.ts';
import { SpdyStream } from '../spdy/stream.ts';

/** The client's side of SPDY/3.1. */
export class SpdyClient {
  readonly #writer = new HeaderWriter();
  readonly #streams = new Map<number, SpdyStream>();
  /** What the server has sent for no stream: answers to pings. */
  readonly pings: number[] = [];

  constructor(readonly carrier: Duplex) {
    carrier.on('error', () => {});
    this.#readAll().catch(() => {});
  }

  open(headers: StreamHeaders): SpdyStream {
    const id = this.#streams.size * 2 + 1;
    const stream = new SpdyStream(id, headers, this.carrier);
    this.#streams.set(id, stream);
    const block = this.#writer.write(headers);
    this.carrier.write(encodeFrame({ type: 'open', stream: id, last: false, headers: block }));
    return stream;
  }

  ping(id: number): void {
    this.carrier.write(encodeFrame({ type: 'ping', id }));
  }

  async #readAll(): Promise<void> {
    for await (const frame of readFrames(this.carrier)) {
      if (frame.type === 'data') await this.#streams.get(frame.stream)?.receive(frame);
      if (frame.type === 'reset') this.#streams.get(frame.stream)?.reset();
      if (frame.type === 'ping') this.pings.push(frame.id);
    }
  }
}
