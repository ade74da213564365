import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { ChannelClosed, FrameStream } from './frame.ts';
import { WireError, wireLimits } from './wire.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-frames-'));
const opened: number[] = [];

afterEach(() => {
  for (const fd of opened.splice(0)) closeSync(fd);
  rmSync(join(folder, 'frames'), { force: true });
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Creates a stream that writes to and reads from the same file, in place of a pipe. */
function createPipe(bytes?: Buffer): FrameStream {
  const path = join(folder, 'frames');
  writeFileSync(path, bytes ?? '');
  const write = openSync(path, 'a');
  const read = openSync(path, 'r');
  opened.push(write, read);
  return new FrameStream({ read, write });
}

function header(length: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(length);
  return bytes;
}

describe('FrameStream', () => {
  it('delivers small and large frames in order', () => {
    const frames = createPipe();
    const messages = ['{}', 'x'.repeat(200_000), 'é集群', 'y'.repeat(65_530), ''];
    for (const message of messages) frames.send(message);
    for (const message of messages) expect(frames.receive()).toEqual(message);
    expect(() => frames.receive()).toThrow(ChannelClosed);
  });

  it('handles lengths around the buffer size', () => {
    const frames = createPipe();
    const lengths = [65_525, 65_526, 65_527, 65_530, 65_534, 65_535, 65_536, 131_072, 1];
    for (const length of lengths) frames.send('x'.repeat(length));
    for (const length of lengths) expect(frames.receive()).toHaveLength(length);
  });

  it('counts the bytes received', () => {
    const frames = createPipe();
    frames.send('12345678');
    frames.receive();
    expect(frames.bytesReceived).toBe(8);
  });

  it('neither sends nor reads frames above the size limit', () => {
    expect(() => createPipe().send('x'.repeat(wireLimits.frameBytes + 1))).toThrow(WireError);
    expect(() => createPipe(header(wireLimits.frameBytes + 1)).receive()).toThrow(
      /exceeds the limit/,
    );
    expect(() => createPipe(header(0xffffffff)).receive()).toThrow(WireError);
  });

  it('treats a truncated frame as a closed channel', () => {
    expect(() => createPipe(Buffer.from([0, 0])).receive()).toThrow(ChannelClosed);
    expect(() => createPipe(Buffer.concat([header(5), Buffer.from('12')])).receive()).toThrow(
      ChannelClosed,
    );
    expect(() =>
      createPipe(Buffer.concat([header(100_000), Buffer.alloc(70_000)])).receive(),
    ).toThrow(ChannelClosed);
  });
});
