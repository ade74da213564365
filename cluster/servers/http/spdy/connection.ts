import type { Duplex } from 'node:stream';
import { encodeFrame, type Frame, readFrames } from './frame.ts';
import { HeaderReader, HeaderWriter } from './header-block.ts';
import { SpdyStream } from './stream.ts';

/**
 * The server side of SPDY/3.1, which multiplexes streams over one connection. Only the client opens
 * streams.
 */
export class SpdyConnection {
  readonly #transport: Duplex;
  readonly #onStream: (stream: SpdyStream) => void;
  readonly #streams = new Map<number, SpdyStream>();
  readonly #reader = new HeaderReader();
  readonly #writer = new HeaderWriter();

  constructor(transport: Duplex, onStream: (stream: SpdyStream) => void) {
    this.#transport = transport;
    this.#onStream = onStream;
    transport.on('error', () => {});
    void this.#readAll();
  }

  /** Reading pauses while a stream's buffer is full, which applies backpressure to the client. */
  async #readAll(): Promise<void> {
    try {
      for await (const frame of readFrames(this.#transport)) await this.#handleFrame(frame);
    } catch {
      // The client disconnected abruptly or sent invalid data. Either way, close the connection.
    }
    this.#transport.destroy();
    for (const stream of this.#streams.values()) stream.destroy();
  }

  async #handleFrame(frame: Frame): Promise<void> {
    if (frame.type === 'open') this.#open(frame);
    else if (frame.type === 'data') await this.#streams.get(frame.stream)?.receive(frame);
    else if (frame.type === 'reset') this.#streams.get(frame.stream)?.reset();
    else if (frame.type === 'ping') this.#transport.write(encodeFrame(frame));
  }

  #open({ stream: id, last, headers }: Frame & { type: 'open' }): void {
    const stream = new SpdyStream(id, this.#reader.read(headers), this.#transport);
    this.#streams.set(id, stream);
    stream.once('close', () => this.#streams.delete(id));
    this.#transport.write(
      encodeFrame({ type: 'opened', stream: id, headers: this.#writer.write({}) }),
    );
    if (last) stream.push(null);
    this.#onStream(stream);
  }
}
