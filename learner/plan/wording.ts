import type { ScoringMode } from '../../grader/index.ts';
import { t } from '../../text/messages.ts';

/** Messages for a learner who has an assignment. */
export const assignmentMessages = {
  counted: (exercise: string, points: string) =>
    t('{exercise} earns {points} toward your assignment.', { exercise, points }),
  get handIn(): string {
    return t('Your assignment is done. To submit it: npx course hand-in');
  },
  goal: (name: string) => t('  goal      npx course cluster goal {name}  (no points)', { name }),
  project: (points: number) =>
    t(
      'The final project is worth {points} points, which your teacher awards. To test it: npx course cluster goal concierge',
      { points },
    ),
  get counts(): Record<ScoringMode, string> {
    return {
      tests: t('Each passing test earns points.'),
      steps: t('A step earns points when all its tests pass. One mistake can cost several steps.'),
      exercises: t('An exercise earns points when all its tests pass.'),
    };
  },
};
