import { countNoun } from '../../exercises/words.ts';
import type { Count } from '../../grader/index.ts';
import type { OutlineItem } from '../content/outline.ts';

/** What the course says to a learner who has an assignment. */
export const words = {
  broken: (problem: string) =>
    `The course cannot use assignment.json. Ask your teacher for a new file. The problem: ${problem}`,
  brokenInShort: 'The course cannot use assignment.json. npx course list says why.',
  yours: (due: string) => `Assignment ${due}. `,
  title: (title: string) => `Assignment "${title}"`,
  due: (time: string, isPast: boolean) => `${isPast ? 'was due' : 'due'} ${time}`,
  points: (earned: number, worth: number) => `${earned} of ${worth} points`,
  left: (exercises: number, time: string) =>
    `${countNoun(exercises, 'exercise')} left, about ${time}.`,
  counted: (exercise: string, points: string) => `In your assignment, ${exercise} has ${points}.`,
  next: ({ kind, id }: OutlineItem) =>
    `Next: npx course ${kind === 'lesson' ? 'read' : 'open'} ${id}`,
  handIn: 'Your assignment is done. Hand it in: npx course hand-in',
  over: 'Its time is over, so the course goes on without it.',
  goal: (name: string) => `  goal      npx course cluster goal ${name}  (no points)`,
  goals: 'Goals of this assignment (no points)',
  counts: {
    tests: 'Each test that passes gives points.',
    steps: 'A step gives points when all its tests pass. One mistake can cost several steps.',
    exercises: 'An exercise gives points when all its tests pass.',
  } satisfies Record<Count, string>,
};
