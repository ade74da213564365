import type { SimulationFrame } from '../../../grader/index.ts';

/** Where two runs of the same story part. */
export interface Divergence {
  /** Of the first sentence that differs, from 1. */
  readonly number: number;
  /** Null where that run had ended. */
  readonly expected: string | null;
  readonly received: string | null;
  /** The exercise whose part should have done what was expected or, if that says nothing, did what came instead. */
  readonly part: string | null;
}

interface Sentence {
  readonly text: string;
  readonly part: string | undefined;
}

/** The first sentence that differs; undefined when all are the same. */
export function findDivergence(
  references: readonly SimulationFrame[],
  own: readonly SimulationFrame[],
): Divergence | undefined {
  const [expected, received] = [sentences(references), sentences(own)];
  const length = Math.max(expected.length, received.length);
  const at = Array.from({ length }).findIndex((_, i) => expected[i]?.text !== received[i]?.text);
  if (at < 0) return undefined;
  return {
    number: at + 1,
    expected: expected[at]?.text ?? null,
    received: received[at]?.text ?? null,
    part: expected[at]?.part ?? received[at]?.part ?? null,
  };
}

function sentences(moments: readonly SimulationFrame[]): Sentence[] {
  return moments.flatMap(({ sentences, part }) => sentences.map((text) => ({ text, part })));
}
