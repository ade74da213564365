import type { ScoringMode } from '../../grader/index.ts';
import { pluralize } from '../../text/words.ts';
import type { OutlineItem } from '../outline/outline.ts';

/** Messages for a learner who has an assignment. */
export const assignmentMessages = {
  invalidFile: (problem: string) =>
    `Can't use assignment.json. Ask your teacher for a new copy. The problem: ${problem}`,
  invalidFileShort: "Can't use assignment.json. Run npx course list to see why.",
  duePrefix: (due: string) => `Assignment ${due}. `,
  title: (title: string) => `Assignment "${title}"`,
  due: (time: string, isPast: boolean) => `${isPast ? 'was due' : 'due'} ${time}`,
  points: (earned: number, worth: number) => `${earned} of ${worth} points`,
  left: (exercises: number, time: string) =>
    `${pluralize(exercises, 'exercise')} left, about ${time}.`,
  counted: (exercise: string, points: string) =>
    `${exercise} earns ${points} toward your assignment.`,
  next: ({ kind, id }: OutlineItem) =>
    `Next: npx course ${kind === 'lesson' ? 'read' : 'open'} ${id}`,
  handIn: 'Your assignment is done. To submit it: npx course hand-in',
  expired: 'Its deadline has passed, so the course continues without it.',
  goal: (name: string) => `  goal      npx course cluster goal ${name}  (no points)`,
  goals: 'Goals for this assignment (no points)',
  counts: {
    tests: 'Each passing test earns points.',
    steps: 'A step earns points when all its tests pass. One mistake can cost several steps.',
    exercises: 'An exercise earns points when all its tests pass.',
  } satisfies Record<ScoringMode, string>,
};
