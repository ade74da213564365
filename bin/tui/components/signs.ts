import type { Meaning } from '../../../text/index.ts';
import { type Line, type Span, span } from '../../../text/index.ts';
import type { Standing } from '../session/world.ts';

interface Sign {
  readonly sign: string;
  readonly look: Meaning;
  readonly says: string;
}

const standingLabels: Readonly<Record<Standing, string>> = {
  open: 'to do',
  begun: 'started',
  done: 'done',
};

/** A standing in words, for the legend and for screen readers. */
export function standingLabel(standing: Standing): string {
  return standingLabels[standing];
}

/** How far a lesson, an exercise or a goal is: a sign that can be told from the others without its color. */
const standings: Readonly<Record<Standing, Sign>> = {
  open: { sign: '○', look: 'muted', says: 'not started; test group not implemented yet' },
  begun: { sign: '◐', look: 'partial', says: 'in progress; exercise with partial credit' },
  done: { sign: '●', look: 'pass', says: 'lesson read, exercise passed, goal reached' },
};

/** The sign of a standing. */
export function signOf(standing: Standing): Span {
  const { sign, look } = standings[standing];
  return span(sign, look);
}

/** Explains these signs in one line. */
export const legend: Line = Object.entries(standings).flatMap(([word, { sign, look }], index) => [
  span(index > 0 ? '  ' : ''),
  span(sign, look),
  span(` ${standingLabel(word as Standing)}`, 'muted'),
]);

/** Marks what is on the core path. */
export const heartSign: Sign = {
  sign: '★',
  look: 'accent',
  says: "on the core path, which builds a cluster's main components",
};

/** Signs that tell how something stands: no two of them look alike anywhere. */
export const standingSigns: readonly Sign[] = [
  ...Object.values(standings),
  { sign: '✓', look: 'pass', says: 'test, group or component passed; lesson read; correct answer' },
  { sign: '✗', look: 'fail', says: 'test or group failed; wrong answer; failed request' },
  { sign: '◷', look: 'fail', says: 'test timed out' },
];

/** All signs and what they mean, for the help. */
export const signs: readonly Sign[] = [
  ...standingSigns,
  heartSign,
  {
    sign: '▸',
    look: 'accent',
    says: 'selected item; current step; collapsed (Enter to expand)',
  },
  { sign: '▾', look: 'muted', says: 'expanded (Enter to collapse)' },
  { sign: '┃', look: 'focus', says: 'marks the selection in a verdict, and quiz questions' },
  { sign: '▶', look: 'accent', says: 'simulation (press p to play)' },
  { sign: '≡', look: 'term', says: 'glossary term' },
  { sign: '↪', look: 'muted', says: 'continued from the previous line' },
  { sign: '▲', look: 'muted', says: 'more lines above' },
  { sign: '▼', look: 'muted', says: 'more lines below' },
  { sign: '…', look: 'muted', says: 'text truncated to fit' },
];
