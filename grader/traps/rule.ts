import type { Node } from '../syntax/syntax-tree.ts';
import type { Evidence } from './evidence.ts';

/** Recognizes code that doesn't do what it would in Go, Python or Java. */
export interface Rule {
  readonly name: string;
  /** Matches the names of the nodes to test. */
  readonly on: RegExp;
  /** Returns a truthy value for suspicious code. A string fills in the message's `{fix}`. */
  readonly test: (node: Node) => unknown;
  /** What a failure must show before that code is blamed for it. */
  readonly evidence: Evidence;
  /** What the code really does and what to write instead, in about two lines. */
  readonly message: string;
}
