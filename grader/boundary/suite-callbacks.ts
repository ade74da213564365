import type { QueryHost } from './channel.ts';
import { SandboxLostError } from './loss-errors.ts';
import type { ModuleResponse, Outcome } from './protocol.ts';
import { isQuiet } from './quiet.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import type { Side } from './side.ts';
import { getTag, Tag, tagged, type Wire, WireError } from './wire.ts';

const { stringify } = JSON;

/** The part of Session that callbacks use. */
export interface CallbackSession {
  readonly side: Side;
  /**
   * Logs a call from the learner's code, and returns a function that logs its outcome. Both take
   * raw frame text.
   */
  logCallback(ref: number, member: string, queryText: string): (outcome: string) => void;
  module(from: string, specifier: string): ModuleResponse;
  onOutput(text: string): void;
}

/**
 * Handles calls from the learner's code to the functions, methods and getters that the suite passed
 * in.
 */
export class SuiteCallbacks implements QueryHost {
  private assertionFailure: unknown;

  constructor(private readonly session: CallbackSession) {}

  /**
   * Returns and clears any assertion failure from a callback, which the learner's code may have
   * swallowed.
   */
  takeFailure(): unknown {
    const failure = this.assertionFailure;
    this.assertionFailure = undefined;
    return failure;
  }

  call(ref: number, method: string | null, args: Wire, text: string): string {
    const { side } = this.session;
    const callable = side.resolveCall(ref, method);
    const values = side.decode(args, text);
    if (!Array.isArray(values)) throw new WireError('a call has no argument list');
    const target = side.getLocal(ref);
    const logOutcome = isQuiet(target)
      ? undefined
      : this.session.logCallback(ref, method ?? getFunctionName(target), text);
    const outcome = this.runAndEncode(() => callable(values));
    logOutcome?.(outcome);
    return outcome;
  }

  read(ref: number, key: string): string {
    return this.runAndEncode(this.session.side.resolveGetter(ref, key));
  }

  module(from: string, specifier: string): ModuleResponse {
    return this.session.module(from, specifier);
  }

  onOutput(text: string): void {
    this.session.onOutput(text);
  }

  /**
   * Runs `work` and serializes the outcome immediately, because the suite may mutate the value
   * later.
   */
  private runAndEncode(work: () => unknown): string {
    try {
      return stringify({ value: this.encodeValue(work()) } satisfies Outcome);
    } catch (error) {
      if (error instanceof SandboxLostError) throw error;
      if (isAssertionFailure(error)) this.assertionFailure ??= error;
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

  /**
   * Encodes an error without its stack. An assertion failure is replaced entirely, since it would
   * reveal the expected value.
   */
  private encodeError(error: unknown): Wire {
    if (isAssertionFailure(error)) return tagged(Tag.error, 'Error', 'the test has failed', '', {});
    const wire = ignoreSharedObjects(this.encodeValue(error));
    return getTag(wire) === Tag.error ? (wire as Wire[]).with(stackIndex, '') : wire;
  }
}

/** Index of the stack in an encoded error. */
const stackIndex = 4;

function isAssertionFailure(error: unknown): boolean {
  return error instanceof Error && error.name === 'AssertionError';
}

function getFunctionName(target: object): string {
  return (typeof target === 'function' && target.name) || 'the callback';
}
