import { Duplex } from 'node:stream';
import { encodeFrame } from './frame.ts';
import type { StreamHeaders } from './header-block.ts';

/** How much unread data a stream may buffer before it blocks the others. */
const maxBufferedBytes = 1024 * 1024;
/** The RST_STREAM status CANCEL. */
const cancelStatus = 5;

/** One bidirectional stream of a SPDY connection. */
export class SpdyStream extends Duplex {
  readonly #id: number;
  readonly #transport: Duplex;
  #resumeReceiving = () => {};
  #isReset = false;

  constructor(
    id: number,
    readonly headers: StreamHeaders,
    transport: Duplex,
  ) {
    super({ readableHighWaterMark: maxBufferedBytes });
    this.#id = id;
    this.#transport = transport;
    // A stream can only fail along with its connection, which its user notices when the stream
    // ends.
    this.on('error', () => {});
  }

  /** Buffers data from the client, and resolves when there's space for more. */
  async receive({ data, last }: { readonly data: Buffer; readonly last: boolean }): Promise<void> {
    if (this.destroyed) return;
    if (data.length > 0 && !this.push(data))
      await new Promise<void>((resolve) => {
        this.#resumeReceiving = resolve;
      });
    if (last) this.push(null);
  }

  /** Handles a reset from the client. */
  reset(): void {
    this.#isReset = true;
    this.destroy();
  }

  override _read(): void {
    this.#resumeReceiving();
  }

  override _write(data: Buffer, _: BufferEncoding, done: (error?: Error | null) => void): void {
    this.#transport.write(encodeFrame({ type: 'data', stream: this.#id, last: false, data }), done);
  }

  override _final(done: (error?: Error | null) => void): void {
    const data = Buffer.alloc(0);
    this.#transport.write(encodeFrame({ type: 'data', stream: this.#id, last: true, data }), done);
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    const isFinished = this.#isReset || (this.writableFinished && this.readableEnded);
    if (!isFinished && this.#transport.writable)
      this.#transport.write(encodeFrame({ type: 'reset', stream: this.#id, status: cancelStatus }));
    this.#resumeReceiving();
    done(error);
  }
}
