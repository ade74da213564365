import { readSync, writeSync } from 'node:fs';
import { caps, WireError } from './wire.ts';

/** The other side is gone: its end of the pipe is closed. */
export class ChannelClosed extends Error {
  override readonly name = 'ChannelClosed';
}

/** The descriptors that one side reads from and writes to; they may be the same. */
export interface Ends {
  readonly read: number;
  readonly write: number;
}

const headerBytes = 4;

/** Most frames fit; a larger one gets a buffer of its own. */
const roomBytes = 64 * 1024;
/** A unit of a string takes at most so many bytes of UTF-8. */
const bytesPerUnit = 3;

/**
 * Frames over a blocking stream: a length (32 bit, big endian), then text, which is JSON.
 * At most one frame is under way at a time, so that both sides may write large ones without waiting for each other.
 */
export class Frames {
  /** Bytes received so far. */
  received = 0;
  private readonly room = Buffer.allocUnsafeSlow(roomBytes);
  private readonly header = new DataView(this.room.buffer);
  private readonly outgoing = Buffer.allocUnsafeSlow(roomBytes);
  private start = 0;
  private end = 0;

  /** `whileEmpty` is called again and again while a channel that does not block has nothing to read, or takes nothing. */
  constructor(
    private readonly ends: Ends,
    private readonly whileEmpty?: () => void,
  ) {}

  /** Sends one frame; blocks until all is taken. Throws ChannelClosed, or WireError when it is above the cap. */
  send(body: string): void {
    if (headerBytes + body.length * bytesPerUnit > roomBytes) this.sendLarge(body);
    else this.writeFrame(this.outgoing, this.outgoing.write(body, headerBytes, 'utf8'));
  }

  private sendLarge(body: string): void {
    const length = Buffer.byteLength(body, 'utf8');
    if (length > caps.frameBytes)
      throw new WireError(`the value is ${length} bytes; the limit is ${caps.frameBytes}`);
    const frame = Buffer.allocUnsafe(headerBytes + length);
    frame.write(body, headerBytes, 'utf8');
    this.writeFrame(frame, length);
  }

  /** Writes a body that stands in `frame` behind the room for its header. */
  private writeFrame(frame: Buffer, length: number): void {
    frame.writeUInt32BE(length, 0);
    const all = headerBytes + length;
    for (let sent = 0; sent < all; )
      try {
        sent += writeSync(this.ends.write, frame, sent, all - sent);
      } catch (error) {
        this.waitAfter(error);
      }
  }

  /** Receives one frame; blocks until it is whole. Throws ChannelClosed at the end, WireError above the cap. */
  receive(): string {
    const length = this.header.getUint32(this.take(headerBytes));
    if (length > caps.frameBytes)
      throw new WireError(`a frame of ${length} bytes exceeds the limit of ${caps.frameBytes}`);
    this.received += length;
    if (length > roomBytes) return this.takeLarge(length).toString('utf8');
    const at = this.take(length);
    return this.room.toString('utf8', at, at + length);
  }

  /** Where the next bytes stand in the room, until the next call. */
  private take(count: number): number {
    if (this.start === this.end) this.start = this.end = 0;
    else if (this.start + count > roomBytes) this.moveToFront();
    while (this.end - this.start < count) this.end += this.fill(this.room, this.end);
    this.start += count;
    return this.start - count;
  }

  private takeLarge(count: number): Buffer {
    const large = Buffer.allocUnsafe(count);
    let got = this.room.copy(large, 0, this.start, this.end);
    this.start = this.end = 0;
    while (got < count) got += this.fill(large, got);
    return large;
  }

  private moveToFront(): void {
    this.room.copyWithin(0, this.start, this.end);
    this.end -= this.start;
    this.start = 0;
  }

  private fill(into: Buffer, at: number): number {
    for (;;)
      try {
        const count = readSync(this.ends.read, into, at, into.length - at, null);
        if (count > 0) return count;
        throw new ChannelClosed();
      } catch (error) {
        this.waitAfter(error);
      }
  }

  /** Comes back if it can be tried again, and throws otherwise. */
  private waitAfter(error: unknown): void {
    const mustWait = (error as NodeJS.ErrnoException).code === 'EAGAIN';
    if (!mustWait || !this.whileEmpty) throw toChannelError(error);
    this.whileEmpty();
  }
}

/** What reading or writing failed with; ChannelClosed where it means that nobody is there any more. */
function toChannelError(error: unknown): unknown {
  const { code } = error as NodeJS.ErrnoException;
  const gone = ['EPIPE', 'ECONNRESET', 'EBADF', 'EOF'].includes(code ?? '');
  return gone ? new ChannelClosed() : error;
}
