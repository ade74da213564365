import type * as Crypto from 'node:crypto';
import type { HostFunctions } from './host-functions.ts';

/** A function compiled from source text. */
export type CompiledFunction = (...args: unknown[]) => unknown;

/**
 * What the sandbox process provides to a realm. None of it may ever be exposed to a learner's code.
 */
export interface RealmHost {
  readonly functions: HostFunctions;
  /** Blocks until the next frame arrives and returns it. */
  receive(): string;
  /** Sends a frame. Returns an error message if it's too large, or null. */
  send(text: string): string | null;
  /** Returns the text that this method of Node's console would print. */
  format(method: string, items: readonly unknown[]): string;
  /** Compiles a function body inside this realm. */
  compile(code: string, file: string, names: readonly string[]): CompiledFunction;
  crypto(): typeof Crypto;
}
