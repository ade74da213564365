import type { Readable, Writable } from 'node:stream';

const headerBytes = 4;

/**
 * A non-blocking version of the framing in `boundary/frame.ts`, for a process that has other work
 * to do.
 */
export class FrameStream {
  readonly #output: Writable;
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;

  constructor(
    output: Writable,
    input: Readable,
    receive: (frame: Record<string, unknown>) => void,
  ) {
    this.#output = output;
    input.on('data', (chunk: Buffer) => {
      this.#chunks.push(chunk);
      this.#bufferedBytes += chunk.length;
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
    // Write the header and body together, or the sandbox would wake up for the header alone.
    this.#output.write(frame);
  }

  /** Returns the next complete frame, or undefined if it hasn't fully arrived. */
  #take(): string | undefined {
    if (this.#bufferedBytes < headerBytes) return undefined;
    const length = this.#peekLength();
    if (this.#bufferedBytes < headerBytes + length) return undefined;
    const all = this.#join();
    const rest = all.subarray(headerBytes + length);
    this.#chunks = rest.length > 0 ? [rest] : [];
    this.#bufferedBytes = rest.length;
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
