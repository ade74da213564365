/** Something that no correct cluster shows. */
export interface Seen {
  /** What was asked of the cluster last: `GET /api/v1/pods`. */
  readonly request: string;
  readonly correct: string;
  readonly came: string;
}

/** Thrown where a check sees something else than what any correct cluster shows. */
export class Surprise extends Error {
  override readonly name = 'Surprise';
  constructor(readonly seen: Seen) {
    super(`${seen.request}: expected ${seen.correct}, but got ${seen.came}`);
  }
}

/** For people: `a: 1, b: 2`. */
export function tellValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value !== 'object' || value === null) return String(value);
  const parts = Array.isArray(value)
    ? value.map(tellValue)
    : Object.entries(value).map(([key, each]) => `${key}: ${tellValue(each)}`);
  return parts.join(', ') || 'nothing';
}
