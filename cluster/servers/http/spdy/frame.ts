/** A SPDY/3.1 frame. Upstream: SPDY protocol draft 3.1, sections 2.2 and 2.6. */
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
  /** A frame that this server ignores, such as SETTINGS, WINDOW_UPDATE or GOAWAY. */
  | { readonly type: 'other' };

const headerBytes = 8;
const controlBit = 0x8000_0000;
const version = 3;
const lastFlag = 1;
const types = { open: 1, opened: 2, reset: 3, ping: 6 };

/** Splits a byte stream into frames. */
export async function* readFrames(bytes: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let buffered: Buffer[] = [];
  let size = 0;
  let needed = headerBytes;
  for await (const chunk of bytes) {
    buffered.push(chunk);
    size += chunk.length;
    if (size < needed) continue;
    let rest = Buffer.concat(buffered);
    for (needed = frameSize(rest); rest.length >= needed; needed = frameSize(rest)) {
      yield decodeFrame(rest.subarray(0, needed));
      rest = rest.subarray(needed);
    }
    buffered = [rest];
    size = rest.length;
  }
}

export function encodeFrame(frame: Exclude<Frame, { readonly type: 'other' }>): Buffer {
  switch (frame.type) {
    case 'data':
      return Buffer.concat([encodeHeader(frame.stream, frame.last, frame.data.length), frame.data]);
    case 'open':
      // No associated stream, priority or slot.
      return encodeControlFrame(
        types.open,
        frame.last,
        encodeUint32s(frame.stream, 0),
        Buffer.alloc(2),
        frame.headers,
      );
    case 'opened':
      return encodeControlFrame(types.opened, false, encodeUint32s(frame.stream), frame.headers);
    case 'reset':
      return encodeControlFrame(types.reset, false, encodeUint32s(frame.stream, frame.status));
    case 'ping':
      return encodeControlFrame(types.ping, false, encodeUint32s(frame.id));
  }
}

/**
 * Returns the size of the next frame, or of a header if that's still incomplete. Throws if it isn't
 * SPDY/3.1.
 */
function frameSize(bytes: Buffer): number {
  if (bytes.length < headerBytes) return headerBytes;
  const isControl = bytes.readUInt8(0) >= 0x80;
  if (isControl && (bytes.readUInt16BE(0) & 0x7fff) !== version)
    throw new Error('this is not SPDY/3.1');
  return headerBytes + bytes.readUIntBE(5, 3);
}

function decodeFrame(bytes: Buffer): Frame {
  const first = bytes.readUInt32BE(0);
  const last = (bytes.readUInt8(4) & lastFlag) !== 0;
  const body = bytes.subarray(headerBytes);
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

function encodeControlFrame(type: number, last: boolean, ...contents: readonly Buffer[]): Buffer {
  const content = Buffer.concat(contents);
  const first = controlBit + version * 0x1_0000 + type;
  return Buffer.concat([encodeHeader(first, last, content.length), content]);
}

function encodeHeader(first: number, last: boolean, length: number): Buffer {
  const bytes = encodeUint32s(first, length);
  bytes.writeUInt8(last ? lastFlag : 0, 4);
  return bytes;
}

function encodeUint32s(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  values.forEach((value, i) => {
    bytes.writeUInt32BE(value, 4 * i);
  });
  return bytes;
}
