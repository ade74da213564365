import { ChannelClosed, type ChannelDescriptors, FrameStream } from './frame.ts';
import type { ModuleResponse, Outcome, Reply, ResetMessage, SandboxQuery } from './protocol.ts';
import type { Wire } from './wire.ts';
import { WireError, wireLimits } from './wire.ts';

/** A frame from the sandbox, both parsed and as raw text. */
export interface ReceivedFrame<Frame = Record<string, Wire>> {
  readonly frame: Frame;
  readonly text: string;
}

/**
 * Handles the queries that the sandbox sends while a request is running. `call` and `read` return
 * an Outcome as JSON text.
 */
export interface QueryHost {
  call(ref: number, method: string | null, args: Wire, text: string): string;
  read(ref: number, key: string): string;
  module(from: string, specifier: string): ModuleResponse;
  /** Called when the learner's code prints something. */
  onOutput(text: string): void;
}

/** Thrown when the sandbox violates the protocol. The sandbox can't be used after that. */
export class ChannelBroken extends Error {
  override readonly name = 'ChannelBroken';
}

const { stringify, parse } = JSON;

/** The limit on all frames received during one test. */
const maxBytesPerTest = 256 * 1024 * 1024;

/** Called with true before the grader waits for the sandbox, and with false afterward. */
export type WaitListener = (isWaiting: boolean) => void;

/** The part of Channel that a session uses. */
export type SessionChannel = Pick<Channel, 'awaitReady' | 'reset' | 'startTest' | 'request'>;

/**
 * The grader's blocking connection to one sandbox, over which JSON messages (frames) are exchanged.
 * After a request, the sandbox may send any number of queries before it replies: to call back into
 * the suite, read a property or load a module. Each query is answered before the next frame is
 * read. Nothing from the sandbox is trusted.
 */
export class Channel {
  private readonly frames: FrameStream;
  private bytesAtTestStart = 0;

  constructor(
    descriptors: ChannelDescriptors,
    private readonly onWait: WaitListener,
  ) {
    this.frames = new FrameStream(descriptors);
  }

  /** Blocks until the sandbox reports that it's ready. Throws ChannelClosed or ChannelBroken. */
  awaitReady(): void {
    try {
      let { frame } = this.receive();
      // Discard output that the previous file printed after its last reply.
      while ('output' in frame) frame = this.receive().frame;
      if (!('ready' in frame)) throw new WireError('the sandbox never reported that it was ready');
    } catch (error) {
      throw toChannelBroken(error);
    }
  }

  /**
   * Tells the sandbox to unload its file. The next user must call `awaitReady`. Throws
   * ChannelClosed.
   */
  reset(): void {
    this.send(stringify({ op: 'reset' } satisfies ResetMessage));
  }

  /** Resets the byte count for the next test. */
  startTest(): void {
    this.bytesAtTestStart = this.frames.bytesReceived;
  }

  /**
   * Sends a JSON request and blocks until the reply, handling queries in the meantime. Throws
   * ChannelClosed or ChannelBroken.
   */
  request(message: string, host: QueryHost): ReceivedFrame<Reply> {
    try {
      for (let next = message; ;) {
        const { frame, text } = this.exchange(next, host);
        if (!('queryType' in frame)) return { frame: parseReply(frame), text };
        next = handleQuery(frame, text, host);
      }
    } catch (error) {
      throw toChannelBroken(error);
    }
  }

  private exchange(message: string, host: QueryHost): ReceivedFrame {
    this.onWait(true);
    try {
      this.send(message);
      for (;;) {
        const received = this.receive();
        if (!('output' in received.frame)) return received;
        host.onOutput(String(received.frame.output).slice(0, wireLimits.textBytes));
      }
    } finally {
      this.onWait(false);
    }
  }

  private send(message: string): void {
    try {
      this.frames.send(message);
    } catch (error) {
      if (error instanceof WireError)
        throw new Error(`the suite sent too much data: ${error.message}`);
      throw error;
    }
  }

  /** Throws ChannelClosed or WireError. */
  private receive(): ReceivedFrame {
    const text = this.frames.receive();
    if (this.frames.bytesReceived - this.bytesAtTestStart > maxBytesPerTest)
      throw new WireError(`it sent more than ${maxBytesPerTest} bytes`);
    return { frame: requireObject(parseFrame(text)), text };
  }
}

/** Throws WireError. */
function parseFrame(text: string): unknown {
  try {
    return parse(text);
  } catch {
    throw new WireError('a frame is not valid JSON');
  }
}

/**
 * Converts a WireError to ChannelBroken. After one malformed frame, nothing that the sandbox sends
 * can be trusted.
 */
function toChannelBroken(error: unknown): unknown {
  return error instanceof WireError ? new ChannelBroken(error.message) : error;
}

function parseReply(frame: Record<string, Wire>): Reply {
  const printed =
    typeof frame.printed === 'string' ? frame.printed.slice(0, wireLimits.textBytes) : '';
  const result = parseOutcome(frame);
  return 'value' in result ? { value: result.value, printed } : { threw: result.threw, printed };
}

/** Validates that a value from the sandbox is an Outcome. Throws WireError otherwise. */
export function parseOutcome(value: Wire | undefined): Outcome {
  const frame = requireObject(value);
  if (frame.threw !== undefined) return { threw: frame.threw };
  if (frame.value !== undefined) return { value: frame.value };
  throw new WireError('a frame is neither a response nor a request');
}

/**
 * Dispatches a query from the sandbox to the host and returns the response as JSON text. Throws
 * WireError.
 */
export function handleQuery(frame: Record<string, Wire>, text: string, host: QueryHost): string {
  const query = frame as unknown as SandboxQuery;
  switch (query.queryType) {
    case 'call':
      return host.call(query.ref, parseMethodName(query.method), query.args, text);
    case 'read':
      return host.read(query.ref, String(query.key));
    case 'module':
      return stringify(host.module(String(query.from), String(query.specifier)));
    default:
      throw new WireError('unknown kind of request');
  }
}

function parseMethodName(name: unknown): string | null {
  if (name !== null && typeof name !== 'string') throw new WireError('a method has no name');
  return name;
}

function requireObject(frame: unknown): Record<string, Wire> {
  if (typeof frame !== 'object' || frame === null || Array.isArray(frame))
    throw new WireError('a frame is not an object');
  return frame as Record<string, Wire>;
}

export { ChannelClosed };
