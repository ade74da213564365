import { Duplex } from 'node:stream';
import { encodeFrame } from './frame.ts';
import type { StreamHeaders } from './header-block.ts';

/** What one stream may hold that nobody has read, before it holds up the others. */
const patience = 1024 * 1024;
/** "Not needed any more." */
const cancel = 5;

/** One stream of a SPDY connection, open on both sides. */
export class SpdyStream extends Duplex {
  readonly #id: number;
  readonly #carrier: Duplex;
  #roomAgain = () => {};
  #isReset = false;

  constructor(
    id: number,
    readonly headers: StreamHeaders,
    carrier: Duplex,
  ) {
    super({ readableHighWaterMark: patience });
    this.#id = id;
    this.#carrier = carrier;
    // A stream can fail only with its connection, and whoever uses it hears of that by its end.
    this.on('error', () => {});
  }

  /** Takes what the client sent; resolves when there is room for more. */
  async receive({ data, last }: { readonly data: Buffer; readonly last: boolean }): Promise<void> {
    if (this.destroyed) return;
    if (data.length > 0 && !this.push(data))
      await new Promise<void>((resolve) => {
        this.#roomAgain = resolve;
      });
    if (last) this.push(null);
  }

  /** The client wants no more of it. */
  reset(): void {
    this.#isReset = true;
    this.destroy();
  }

  override _read(): void {
    this.#roomAgain();
  }

  override _write(data: Buffer, _: BufferEncoding, done: (error?: Error | null) => void): void {
    this.#carrier.write(encodeFrame({ type: 'data', stream: this.#id, last: false, data }), done);
  }

  override _final(done: (error?: Error | null) => void): void {
    const data = Buffer.alloc(0);
    this.#carrier.write(encodeFrame({ type: 'data', stream: this.#id, last: true, data }), done);
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    const isOver = this.#isReset || (this.writableFinished && this.readableEnded);
    if (!isOver && this.#carrier.writable)
      this.#carrier.write(encodeFrame({ type: 'reset', stream: this.#id, status: cancel }));
    this.#roomAgain();
    done(error);
  }
}
