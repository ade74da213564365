import type { TryStep } from '../../content/index.ts';
import type { SectionPart } from './sections.ts';

/** A transcript whose output answers a question, so the reader should guess before seeing it. */
export interface Prediction {
  readonly kind: 'prediction';
  readonly steps: readonly TryStep[];
}

/** Turns each transcript that answers a question into a prediction. */
export function markPredictions(parts: readonly SectionPart[]): SectionPart[] {
  return parts.map((part, index) =>
    part.kind === 'try' && hasOutput(part.steps) && followsQuestion(parts, index)
      ? { kind: 'prediction', steps: part.steps }
      : part,
  );
}

/** A transcript without output only sets things up, and leaves its question to the next one. */
function followsQuestion(parts: readonly SectionPart[], index: number): boolean {
  const [earlier, intro] = [parts[index - 2], parts[index - 1]];
  if (intro?.kind !== 'paragraph') return false;
  if (intro.text.some(({ text, as }) => !as?.includes('code') && /[?？]/.test(text))) return true;
  return earlier?.kind === 'try' && !hasOutput(earlier.steps) && followsQuestion(parts, index - 2);
}

function hasOutput(steps: readonly TryStep[]): boolean {
  return steps.some(({ shows }) => shows.length > 0);
}
