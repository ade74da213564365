import type { QueryHost } from './channel.ts';
import type { ModuleAnswer, Outcome } from './protocol.ts';
import { isQuiet } from './quiet.ts';
import { SandboxLostError } from './sandbox-loss.ts';
import type { Side } from './side.ts';
import { Tag, tagged, tagOf, type Wire, WireError } from './wire.ts';

const { stringify } = JSON;

/** What callbacks need of the session that they run in. */
export interface CallbackSession {
  readonly side: Side;
  /** Notes a call by the learner's code; the returned function notes how it ended. Both take the frame's text. */
  logCallback(ref: number, what: string, question: string): (answer: string) => void;
  module(from: string, specifier: string): ModuleAnswer;
  said(text: string): void;
}

/** Runs what the suite gave to the learner's code: its functions, and methods and getters of its objects. */
export class SuiteCallbacks implements QueryHost {
  private failed: unknown;

  constructor(private readonly session: CallbackSession) {}

  /** A failed expectation inside a callback, once: the learner's code may have swallowed it. */
  takeFailure(): unknown {
    const failure = this.failed;
    this.failed = undefined;
    return failure;
  }

  call(ref: number, method: string | null, args: Wire, text: string): string {
    const { side } = this.session;
    const callable = side.callable(ref, method);
    const values = side.decode(args, text);
    if (!Array.isArray(values)) throw new WireError('a call has no argument list');
    const part = side.getLocal(ref);
    const ended = isQuiet(part)
      ? undefined
      : this.session.logCallback(ref, method ?? functionName(part), text);
    const answer = this.answerWith(() => callable(values));
    ended?.(answer);
    return answer;
  }

  read(ref: number, key: string): string {
    return this.answerWith(this.session.side.readable(ref, key));
  }

  module(from: string, specifier: string): ModuleAnswer {
    return this.session.module(from, specifier);
  }

  onOutput(text: string): void {
    this.session.said(text);
  }

  /** As text at once: the suite may change what it gave. */
  private answerWith(work: () => unknown): string {
    try {
      return stringify({ value: this.encodeValue(work()) } satisfies Outcome);
    } catch (error) {
      if (error instanceof SandboxLostError) throw error;
      if (isFailedExpectation(error)) this.failed ??= error;
      return stringify({ threw: this.encodeError(error) } satisfies Outcome);
    }
  }

  private encodeValue(value: unknown): Wire {
    try {
      return this.session.side.encode(value);
    } catch (error) {
      throw new Error(
        `the suite passed a value that can't be sent to the sandbox: ${(error as Error).message}`,
      );
    }
  }

  /** An error that the suite throws on purpose crosses without its stack; a failed expectation would tell what is expected. */
  private encodeError(error: unknown): Wire {
    if (isFailedExpectation(error))
      return tagged(Tag.error, 'Error', 'the test has failed', '', {});
    const wire = this.encodeValue(error);
    return tagOf(wire) === Tag.error ? (wire as Wire[]).with(stackAt, '') : wire;
  }
}

/** Where an encoded error has its stack. */
const stackAt = 4;

function isFailedExpectation(error: unknown): boolean {
  return error instanceof Error && error.name === 'AssertionError';
}

function functionName(target: object): string {
  return (typeof target === 'function' && target.name) || 'the callback';
}
