/** A SPDY/3.1 frame. Upstream: the SPDY protocol's draft 3.1, sections 2.2 and 2.6. */
export type Frame =
  | {
      readonly type: 'data';
      readonly stream: number;
      readonly last: boolean;
      readonly data: Buffer;
    }
  /** `headers` is compressed. */
  | {
      readonly type: 'open';
      readonly stream: number;
      readonly last: boolean;
      readonly headers: Buffer;
    }
  | { readonly type: 'opened'; readonly stream: number; readonly headers: Buffer }
  | { readonly type: 'reset'; readonly stream: number; readonly status: number }
  | { readonly type: 'ping'; readonly id: number }
  /** One that says nothing to a server such as this: settings, windows, farewells. */
  | { readonly type: 'other' };

const headSize = 8;
const controlBit = 0x8000_0000;
const version = 3;
const lastFlag = 1;
const types = { open: 1, opened: 2, reset: 3, ping: 6 };

/** Takes frames out of a stream of bytes. */
export async function* readFrames(bytes: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let held: Buffer[] = [];
  let size = 0;
  let needed = headSize;
  for await (const chunk of bytes) {
    held.push(chunk);
    size += chunk.length;
    if (size < needed) continue;
    let rest = Buffer.concat(held);
    for (needed = frameSize(rest); rest.length >= needed; needed = frameSize(rest)) {
      yield decodeFrame(rest.subarray(0, needed));
      rest = rest.subarray(needed);
    }
    held = [rest];
    size = rest.length;
  }
}

/** Makes the bytes of a frame. */
export function encodeFrame(frame: Exclude<Frame, { readonly type: 'other' }>): Buffer {
  switch (frame.type) {
    case 'data':
      return Buffer.concat([head(frame.stream, frame.last, frame.data.length), frame.data]);
    case 'open':
      // No parent, no priority, no slot.
      return control(
        types.open,
        frame.last,
        numbers(frame.stream, 0),
        Buffer.alloc(2),
        frame.headers,
      );
    case 'opened':
      return control(types.opened, false, numbers(frame.stream), frame.headers);
    case 'reset':
      return control(types.reset, false, numbers(frame.stream, frame.status));
    case 'ping':
      return control(types.ping, false, numbers(frame.id));
  }
}

/** How long the frame is that begins here, as far as can be seen. Throws when it is none. */
function frameSize(bytes: Buffer): number {
  if (bytes.length < headSize) return headSize;
  const isControl = bytes.readUInt8(0) >= 0x80;
  if (isControl && (bytes.readUInt16BE(0) & 0x7fff) !== version)
    throw new Error('this is not SPDY/3.1');
  return headSize + bytes.readUIntBE(5, 3);
}

function decodeFrame(bytes: Buffer): Frame {
  const first = bytes.readUInt32BE(0);
  const last = (bytes.readUInt8(4) & lastFlag) !== 0;
  const body = bytes.subarray(headSize);
  if (first < controlBit) return { type: 'data', stream: first, last, data: body };
  switch (first & 0xffff) {
    case types.open:
      return { type: 'open', stream: body.readUInt32BE(0), last, headers: body.subarray(10) };
    case types.opened:
      return { type: 'opened', stream: body.readUInt32BE(0), headers: body.subarray(4) };
    case types.reset:
      return { type: 'reset', stream: body.readUInt32BE(0), status: body.readUInt32BE(4) };
    case types.ping:
      return { type: 'ping', id: body.readUInt32BE(0) };
    default:
      return { type: 'other' };
  }
}

function control(type: number, last: boolean, ...contents: readonly Buffer[]): Buffer {
  const content = Buffer.concat(contents);
  const first = controlBit + version * 0x1_0000 + type;
  return Buffer.concat([head(first, last, content.length), content]);
}

function head(first: number, last: boolean, length: number): Buffer {
  const bytes = numbers(first, length);
  bytes.writeUInt8(last ? lastFlag : 0, 4);
  return bytes;
}

function numbers(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  values.forEach((value, at) => {
    bytes.writeUInt32BE(value, 4 * at);
  });
  return bytes;
}
