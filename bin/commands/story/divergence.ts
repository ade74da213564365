import type { SimulationFrame } from '../../../grader/index.ts';

/** The point where two runs of the same story first differ. */
export interface Divergence {
  /** The number of the first sentence that differs, counting from 1. */
  readonly number: number;
  /** Null if that run had already ended. */
  readonly expected: string | null;
  readonly received: string | null;
  /**
   * The exercise responsible for the expected sentence or, if there is none, for the received one.
   */
  readonly part: string | null;
}

interface Sentence {
  readonly text: string;
  readonly part: string | undefined;
}

/** Finds the first sentence that differs. Returns undefined if the runs are identical. */
export function findDivergence(
  referenceFrames: readonly SimulationFrame[],
  learnerFrames: readonly SimulationFrame[],
): Divergence | undefined {
  const expected = listSentences(referenceFrames);
  const received = listSentences(learnerFrames);
  const length = Math.max(expected.length, received.length);
  const index = Array.from({ length }).findIndex((_, i) => expected[i]?.text !== received[i]?.text);
  if (index < 0) return undefined;
  return {
    number: index + 1,
    expected: expected[index]?.text ?? null,
    received: received[index]?.text ?? null,
    part: expected[index]?.part ?? received[index]?.part ?? null,
  };
}

function listSentences(frames: readonly SimulationFrame[]): Sentence[] {
  return frames.flatMap(({ sentences, part }) => sentences.map((text) => ({ text, part })));
}
