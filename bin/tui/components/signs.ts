import { type Line, type Span, span } from '../../text/line.ts';
import type { Meaning } from '../../text/meaning.ts';
import type { Standing } from '../session/world.ts';

interface Sign {
  readonly sign: string;
  readonly look: Meaning;
  readonly says: string;
}

/** How far a lesson, an exercise or a goal is: a sign that can be told from the others without its color. */
const standings: Readonly<Record<Standing, Sign>> = {
  open: { sign: '○', look: 'muted', says: 'not begun; group not written yet' },
  begun: { sign: '◐', look: 'partial', says: 'begun; exercise with some points' },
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
  span(` ${word}`, 'muted'),
]);

/** Marks what is on the short way. */
export const heartSign: Sign = {
  sign: '★',
  look: 'accent',
  says: 'on the short way, which builds the main parts of a cluster',
};

/** Signs that tell how something stands: no two of them look alike anywhere. */
export const standingSigns: readonly Sign[] = [
  ...Object.values(standings),
  { sign: '✓', look: 'pass', says: 'test, group or part passed; lesson read; right choice' },
  { sign: '✗', look: 'fail', says: 'test or group not passed; wrong choice; failed request' },
  { sign: '◷', look: 'fail', says: 'test ran too long and was stopped' },
];

/** All signs and what they mean, for the help. */
export const signs: readonly Sign[] = [
  ...standingSigns,
  heartSign,
  {
    sign: '▸',
    look: 'accent',
    says: 'what is selected; the step at hand; something folded, Enter unfolds it',
  },
  { sign: '▾', look: 'muted', says: 'something unfolded, Enter folds it' },
  { sign: '┃', look: 'focus', says: 'beside what is selected in a verdict, and beside questions' },
  { sign: '▶', look: 'accent', says: 'a simulation, p plays it' },
  { sign: '≡', look: 'term', says: 'word of the glossary' },
  { sign: '↪', look: 'muted', says: 'this line continues the line above' },
  { sign: '▲', look: 'muted', says: 'more lines above' },
  { sign: '▼', look: 'muted', says: 'more lines below' },
  { sign: '…', look: 'muted', says: 'there is more text than fits here' },
];
