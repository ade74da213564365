import { getLine, type Node } from '../syntax/syntax-tree.ts';
import type { Symptoms } from '../verdict/symptoms.ts';

/** The kinds of evidence, strongest first. */
export const evidenceKinds = ['error', 'never-right', 'value', 'crash-site'] as const;

/** Ties suspicious code to one failure. The test must also have been able to run that code. */
export interface Evidence {
  readonly kind: (typeof evidenceKinds)[number];
  readonly holds: (symptoms: Symptoms, node: Node) => unknown;
}

/** For code that's only wrong if it threw an error that contains this text. */
export function throws(getText: (node: Node) => string): Evidence {
  return {
    kind: 'error',
    holds: (symptoms, node) =>
      symptoms.error.includes(getText(node)) && (!symptoms.at || threwAt(symptoms, node)),
  };
}

/** For ordinary code that threw on a missing value. Another trap may explain why it was missing. */
export function crashesWith(getText: (node: Node) => string): Evidence {
  return {
    kind: 'crash-site',
    holds: (symptoms, node) => symptoms.error.includes(getText(node)) && threwAt(symptoms, node),
  };
}

/** For code that throws whenever it runs. If nothing threw, then something must have caught the error. */
export const alwaysThrows: Evidence = {
  kind: 'error',
  holds: (symptoms, node) =>
    symptoms.at && symptoms.error
      ? threwAt(symptoms, node)
      : symptoms.error || /\bcatch ?[({]|\b(Controller|WorkQueue)\b/.test(node.file.text),
};

/** For code that no correct solution contains, and whose wrong result can surface in any way. */
export const neverRight: Evidence = {
  kind: 'never-right',
  holds: (symptoms) => !symptoms.hasOwnCause,
};

/** For code that correct solutions contain too. The failure must show its trigger or its result. */
export function shows(holds: Evidence['holds']): Evidence {
  return { kind: 'value', holds };
}

export const showsNaN: Evidence = shows(({ hasNaN }) => hasNaN);

/** Returns whether the failure's location is on one of a node's lines. */
export function threwAt({ at, code }: Symptoms, { file, from, text }: Node): boolean {
  return (
    !!at &&
    at.line <= getLine(file, from + text.length) &&
    getLine(file, from) < at.line + code.split('\n').length
  );
}

/** Pairs each received number with the expected number that it differs from. */
export function listWrongNumbers({
  differences,
}: Symptoms): { expected: number; received: number }[] {
  return differences.flatMap((difference) => {
    const expected = listNumbers(difference.expected ?? '');
    const received = listNumbers(difference.received ?? '');
    if (expected.length !== received.length) return [];
    return expected
      .map((each, i) => ({ expected: each, received: received[i]! }))
      .filter((pair) => pair.expected !== pair.received);
  });
}

/** Lists the numbers in a printed value, except those in names such as `node-1`. */
export function listNumbers(text: string): number[] {
  return (text.match(/(?<![\w./-])-?\d+(\.\d+)?(?![\w.])/g) ?? []).map(Number);
}
