import type { Readable, Writable } from 'node:stream';
import type { ApiStatus } from 'course/kit';

/** The remote client of an exec or attach session. */
export interface TerminalClient {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  /** Emits each new window size as JSON: `{"Width":80,"Height":24}`. */
  readonly sizes: Readable;
  /** Sends the command's exit status, after all of its output. */
  finish(status: ApiStatus): void;
  /** Resolves when the client disconnects. */
  readonly disconnected: Promise<unknown>;
}
