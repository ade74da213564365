import type { Duplex } from 'node:stream';
import { encodeFrame, type Frame, readFrames } from './frame.ts';
import { HeaderReader, HeaderWriter } from './header-block.ts';
import { SpdyStream } from './stream.ts';

/** The server's side of SPDY/3.1: many streams in one connection. The client opens them all. */
export class SpdyConnection {
  readonly #carrier: Duplex;
  readonly #onStream: (stream: SpdyStream) => void;
  readonly #streams = new Map<number, SpdyStream>();
  readonly #reader = new HeaderReader();
  readonly #writer = new HeaderWriter();

  constructor(carrier: Duplex, onStream: (stream: SpdyStream) => void) {
    this.#carrier = carrier;
    this.#onStream = onStream;
    carrier.on('error', () => {});
    void this.#readAll();
  }

  /** While a stream has no room, nothing more is read: that is how the client learns to wait. */
  async #readAll(): Promise<void> {
    try {
      for await (const frame of readFrames(this.#carrier)) await this.#take(frame);
    } catch {
      // The client has gone without a word, or talks nonsense: both end the connection.
    }
    this.#carrier.destroy();
    for (const stream of this.#streams.values()) stream.destroy();
  }

  async #take(frame: Frame): Promise<void> {
    if (frame.type === 'open') this.#open(frame);
    else if (frame.type === 'data') await this.#streams.get(frame.stream)?.receive(frame);
    else if (frame.type === 'reset') this.#streams.get(frame.stream)?.reset();
    else if (frame.type === 'ping') this.#carrier.write(encodeFrame(frame));
  }

  #open({ stream: id, last, headers }: Frame & { type: 'open' }): void {
    const stream = new SpdyStream(id, this.#reader.read(headers), this.#carrier);
    this.#streams.set(id, stream);
    stream.once('close', () => this.#streams.delete(id));
    this.#carrier.write(
      encodeFrame({ type: 'opened', stream: id, headers: this.#writer.write({}) }),
    );
    if (last) stream.push(null);
    this.#onStream(stream);
  }
}
