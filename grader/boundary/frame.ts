import { readSync, writeSync } from 'node:fs';
import { WireError, wireLimits } from './wire.ts';

/** Thrown when the other side has closed its end of the pipe. */
export class ChannelClosed extends Error {
  override readonly name = 'ChannelClosed';
}

/** The file descriptors that one side reads from and writes to. They may be the same. */
export interface ChannelDescriptors {
  readonly read: number;
  readonly write: number;
}

const headerBytes = 4;

/** Most frames fit in this. Larger ones get their own buffer. */
const bufferBytes = 64 * 1024;
/** The maximum number of UTF-8 bytes per UTF-16 code unit. */
const maxBytesPerCodeUnit = 3;

/**
 * Sends and receives frames over a blocking stream. A frame is a 32-bit big-endian length followed
 * by JSON text. Only one frame is in flight at a time, so both sides can write large frames without
 * deadlocking.
 */
export class FrameStream {
  /** Bytes received so far. */
  bytesReceived = 0;
  private readonly readBuffer = Buffer.allocUnsafeSlow(bufferBytes);
  private readonly header = new DataView(this.readBuffer.buffer);
  private readonly writeBuffer = Buffer.allocUnsafeSlow(bufferBytes);
  private start = 0;
  private end = 0;

  /**
   * For a non-blocking channel, `onWouldBlock` is called repeatedly while a read or write can't
   * proceed.
   */
  constructor(
    private readonly descriptors: ChannelDescriptors,
    private readonly onWouldBlock?: () => void,
  ) {}

  /**
   * Sends one frame and blocks until it's fully written. Throws ChannelClosed, or WireError if the
   * frame is too large.
   */
  send(body: string): void {
    if (headerBytes + body.length * maxBytesPerCodeUnit > bufferBytes) this.sendLarge(body);
    else this.writeFrame(this.writeBuffer, this.writeBuffer.write(body, headerBytes, 'utf8'));
  }

  private sendLarge(body: string): void {
    const length = Buffer.byteLength(body, 'utf8');
    if (length > wireLimits.frameBytes)
      throw new WireError(`the value is ${length} bytes; the limit is ${wireLimits.frameBytes}`);
    const frame = Buffer.allocUnsafe(headerBytes + length);
    frame.write(body, headerBytes, 'utf8');
    this.writeFrame(frame, length);
  }

  /**
   * Fills in the header and writes the frame. The body must already be in `frame`, after the space
   * for the header.
   */
  private writeFrame(frame: Buffer, length: number): void {
    frame.writeUInt32BE(length, 0);
    const totalBytes = headerBytes + length;
    for (let sent = 0; sent < totalBytes;) {
      try {
        sent += writeSync(this.descriptors.write, frame, sent, totalBytes - sent);
      } catch (error) {
        this.waitOrThrow(error);
      }
    }
  }

  /**
   * Blocks until a complete frame has arrived and returns it. Throws ChannelClosed at end of
   * stream, or WireError if the frame is too large.
   */
  receive(): string {
    const length = this.header.getUint32(this.consume(headerBytes));
    if (length > wireLimits.frameBytes)
      throw new WireError(
        `a frame of ${length} bytes exceeds the limit of ${wireLimits.frameBytes}`,
      );
    this.bytesReceived += length;
    if (length > bufferBytes) return this.consumeLarge(length).toString('utf8');
    const offset = this.consume(length);
    return this.readBuffer.toString('utf8', offset, offset + length);
  }

  /**
   * Consumes `count` bytes and returns their offset in the read buffer. The offset is valid until
   * the next call.
   */
  private consume(count: number): number {
    if (this.start === this.end) this.start = this.end = 0;
    else if (this.start + count > bufferBytes) this.moveToFront();
    while (this.end - this.start < count) this.end += this.readInto(this.readBuffer, this.end);
    this.start += count;
    return this.start - count;
  }

  private consumeLarge(count: number): Buffer {
    const large = Buffer.allocUnsafe(count);
    let filled = this.readBuffer.copy(large, 0, this.start, this.end);
    this.start = this.end = 0;
    while (filled < count) filled += this.readInto(large, filled);
    return large;
  }

  private moveToFront(): void {
    this.readBuffer.copyWithin(0, this.start, this.end);
    this.end -= this.start;
    this.start = 0;
  }

  private readInto(buffer: Buffer, offset: number): number {
    for (;;) {
      try {
        const count = readSync(this.descriptors.read, buffer, offset, buffer.length - offset, null);
        if (count > 0) return count;
        throw new ChannelClosed();
      } catch (error) {
        this.waitOrThrow(error);
      }
    }
  }

  /** Waits and returns if the operation can be retried. Throws otherwise. */
  private waitOrThrow(error: unknown): void {
    const mustWait = (error as NodeJS.ErrnoException).code === 'EAGAIN';
    if (!mustWait || !this.onWouldBlock) throw toChannelError(error);
    this.onWouldBlock();
  }
}

/** Converts an I/O error to ChannelClosed if it means that the other side is gone. */
function toChannelError(error: unknown): unknown {
  const { code } = error as NodeJS.ErrnoException;
  const isClosed = ['EPIPE', 'ECONNRESET', 'EBADF', 'EOF'].includes(code ?? '');
  return isClosed ? new ChannelClosed() : error;
}
