import type { Line, Span, Tone } from './simulation.ts';

/** Creates a run of text in one tone. */
export function span(text: string, tone: Tone = 'plain'): Span {
  return { text, tone };
}

/** Creates a line from spans and strings. Strings get the plain tone. */
export function line(...pieces: readonly (string | Span)[]): Line {
  return pieces.map((piece) => (typeof piece === 'string' ? span(piece) : piece));
}
