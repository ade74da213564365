import type { Readable, Writable } from 'node:stream';

const headerBytes = 4;

/** The frames of `boundary/frame.ts` without waiting: for a program that has other things to do meanwhile. */
export class FrameStream {
  readonly #asked: Writable;
  #chunks: Buffer[] = [];
  #held = 0;

  constructor(
    asked: Writable,
    answers: Readable,
    receive: (frame: Record<string, unknown>) => void,
  ) {
    this.#asked = asked;
    answers.on('data', (chunk: Buffer) => {
      this.#chunks.push(chunk);
      this.#held += chunk.length;
      for (let frame = this.#take(); frame !== undefined; frame = this.#take())
        receive(JSON.parse(frame));
    });
  }

  send(message: object): void {
    const body = JSON.stringify(message);
    const length = Buffer.byteLength(body);
    const frame = Buffer.allocUnsafe(headerBytes + length);
    frame.writeUInt32BE(length);
    frame.write(body, headerBytes);
    // At once: the box would wake up for the header alone.
    this.#asked.write(frame);
  }

  /** The next whole frame; undefined while it is still on its way. */
  #take(): string | undefined {
    if (this.#held < headerBytes) return undefined;
    const length = this.#peekLength();
    if (this.#held < headerBytes + length) return undefined;
    const all = this.#join();
    const rest = all.subarray(headerBytes + length);
    this.#chunks = rest.length > 0 ? [rest] : [];
    this.#held = rest.length;
    return all.toString('utf8', headerBytes, headerBytes + length);
  }

  #peekLength(): number {
    if (this.#chunks[0]!.length < headerBytes) this.#chunks = [this.#join()];
    return this.#chunks[0]!.readUInt32BE(0);
  }

  #join(): Buffer {
    return this.#chunks.length === 1 ? this.#chunks[0]! : Buffer.concat(this.#chunks);
  }
}
