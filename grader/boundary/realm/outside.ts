import type * as Crypto from 'node:crypto';
import type { OuterTools } from './outer-tools.ts';

/** A function that was made from text. */
export type Compiled = (...args: unknown[]) => unknown;

/** What a realm gets of the process around it. Nothing of this may come into the hands of a learner's code. */
export interface Outside {
  readonly tools: OuterTools;
  /** The next frame; blocks until it is there. */
  receive(): string;
  /** Sends a frame; gives why it is too long, or null. */
  send(text: string): string | null;
  /** What this method of node's console prints. */
  format(method: string, items: readonly unknown[]): string;
  /** Makes a function of this realm from its body. */
  compile(code: string, file: string, names: readonly string[]): Compiled;
  crypto(): typeof Crypto;
}
