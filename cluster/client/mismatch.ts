/**
 * A result that no correct cluster produces. `correct` is the expected value and `came` is the
 * actual one. These field names appear in `--json` output.
 */
export interface Mismatch {
  /** The last request sent to the cluster, such as `GET /api/v1/pods`. */
  readonly request: string;
  readonly correct: string;
  readonly came: string;
}

/** Thrown when a check gets an unexpected result. */
export class MismatchError extends Error {
  override readonly name = 'Surprise';
  constructor(readonly mismatch: Mismatch) {
    super(`${mismatch.request}: expected ${mismatch.correct}, but got ${mismatch.came}`);
  }
}

/** Formats a value for a failure message, such as `a: 1, b: 2`. */
export function formatCheckValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value !== 'object' || value === null) return String(value);
  const parts = Array.isArray(value)
    ? value.map(formatCheckValue)
    : Object.entries(value).map(([key, field]) => `${key}: ${formatCheckValue(field)}`);
  return parts.join(', ') || 'nothing';
}
