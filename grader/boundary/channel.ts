import { ChannelClosed, type Ends, Frames } from './frame.ts';
import type { ModuleAnswer, Outcome, Question, Renewal, Reply } from './protocol.ts';
import type { Wire } from './wire.ts';
import { caps, WireError } from './wire.ts';

/** A frame that the box sent, and its text. */
export interface Received<Frame = Record<string, Wire>> {
  readonly frame: Frame;
  readonly text: string;
}

/** Serves what the box asks while a request runs. What `call` and `read` give is an Outcome as JSON text. */
export interface Host {
  call(ref: number, method: string | null, args: Wire, text: string): string;
  read(ref: number, key: string): string;
  module(from: string, specifier: string): ModuleAnswer;
  /** The learner's code printed something. */
  said(text: string): void;
}

/** The box broke the rules of the channel; it is of no further use. */
export class ChannelBroken extends Error {
  override readonly name = 'ChannelBroken';
}

const { stringify, parse } = JSON;

/** A test may bring this much out of the box, all frames together. */
const bytesPerTest = 256 * 1024 * 1024;

/** Told before and after the trusted side waits for the box. */
export type Waiting = (forBox: boolean) => void;

/** What a session needs of a channel. */
export type Way = Pick<Channel, 'awaitReady' | 'renew' | 'startTest' | 'request'>;

/** The trusted side's way to one box: requests out, replies in, questions served in between. */
export class Channel {
  private readonly frames: Frames;
  private bytesBefore = 0;

  constructor(
    ends: Ends,
    private readonly waiting: Waiting,
  ) {
    this.frames = new Frames(ends);
  }

  /** Blocks until the box says that it is ready. Throws ChannelClosed or ChannelBroken. */
  awaitReady(): void {
    try {
      let { frame } = this.receive();
      // What a file printed late, after its last answer, belongs to nobody now.
      while ('said' in frame) frame = this.receive().frame;
      if (!('ready' in frame)) throw new WireError('the sandbox never reported that it was ready');
    } catch (error) {
      throw toBreach(error);
    }
  }

  /** Has the box forget the file that it holds; who takes it next waits until it is ready. Throws ChannelClosed. */
  renew(): void {
    this.send(stringify({ do: 'renew' } satisfies Renewal));
  }

  /** The next test starts with an empty account of bytes. */
  startTest(): void {
    this.bytesBefore = this.frames.received;
  }

  /** Sends one request, as JSON, and blocks until its reply, serving questions meanwhile. Throws ChannelClosed or ChannelBroken. */
  request(message: string, host: Host): Received<Reply> {
    try {
      for (let next = message; ; ) {
        const { frame, text } = this.exchange(next, host);
        if (!('ask' in frame)) return { frame: reply(frame), text };
        next = answer(frame, text, host);
      }
    } catch (error) {
      throw toBreach(error);
    }
  }

  private exchange(message: string, host: Host): Received {
    this.waiting(true);
    try {
      this.send(message);
      for (;;) {
        const received = this.receive();
        if (!('said' in received.frame)) return received;
        host.said(String(received.frame.said).slice(0, caps.textBytes));
      }
    } finally {
      this.waiting(false);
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
  private receive(): Received {
    const text = this.frames.receive();
    if (this.frames.received - this.bytesBefore > bytesPerTest)
      throw new WireError(`it sent more than ${bytesPerTest} bytes`);
    return { frame: record(parseFrame(text)), text };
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

/** What the box sent is not of its form: nothing that it sends after that can be believed. */
function toBreach(error: unknown): unknown {
  return error instanceof WireError ? new ChannelBroken(error.message) : error;
}

function reply(frame: Record<string, Wire>): Reply {
  const printed = typeof frame.printed === 'string' ? frame.printed.slice(0, caps.textBytes) : '';
  const ended = outcome(frame);
  return 'value' in ended ? { value: ended.value, printed } : { threw: ended.threw, printed };
}

/** Checks that a value from the box is an outcome. Throws WireError. */
export function outcome(value: Wire | undefined): Outcome {
  const frame = record(value);
  if (frame.threw !== undefined) return { threw: frame.threw };
  if (frame.value !== undefined) return { value: frame.value };
  throw new WireError('a frame is neither a response nor a request');
}

/** What the host says to a question of the box. Throws WireError. */
export function answer(frame: Record<string, Wire>, text: string, host: Host): string {
  const question = frame as unknown as Question;
  switch (question.ask) {
    case 'call':
      return host.call(question.ref, methodName(question.method), question.args, text);
    case 'read':
      return host.read(question.ref, String(question.key));
    case 'module':
      return stringify(host.module(String(question.from), String(question.specifier)));
    default:
      throw new WireError('unknown kind of request');
  }
}

function methodName(name: unknown): string | null {
  if (name !== null && typeof name !== 'string') throw new WireError('a method has no name');
  return name;
}

function record(frame: unknown): Record<string, Wire> {
  if (typeof frame !== 'object' || frame === null || Array.isArray(frame))
    throw new WireError('a frame is not an object');
  return frame as Record<string, Wire>;
}

export { ChannelClosed };
