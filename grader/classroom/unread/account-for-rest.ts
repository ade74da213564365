import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Arrival, Arrivals } from '../arrivals/arrival.ts';
import { orderAttempts } from '../arrivals/numbered-attempts.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { decodeText } from '../intake/find-work/decode-text.ts';
import { stubOf } from '../intake/find-work/stubs.ts';
import { listStatements } from './list-statements.ts';
import { applyAnswers } from './meanings.ts';
import { findPartners, sharePartnersWork } from './partners.ts';

/**
 * Searches what no reader has used for all that can change a grade, and lets count what the teacher has explained. The rest
 * becomes questions. `trees` holds the learners' files.
 */
export function accountForRest(
  read: Omit<Arrivals, 'statements' | 'partners'>,
  assignment: Assignment,
  trees: string,
): Arrivals {
  const statements = listStatements(read, assignment);
  const partners = findPartners(read, (learner) => listComments(learner, assignment, trees));
  const answered = applyAnswers({ ...read, statements, partners }, assignment);
  const learners = answered.learners.map((learner) => {
    return { ...learner, attempts: orderAttempts(learner.attempts, read.answers) };
  });
  return sharePartnersWork({ ...answered, learners });
}

/** The lines of comments that a learner has added to the stubs. */
function listComments({ attempts }: Arrival, { exercises }: Assignment, trees: string): string[] {
  return attempts.flatMap(({ work, found }) =>
    exercises.flatMap(({ exercise }) => {
      const file = found.files.get(exercise.id);
      const text = file ? decodeText(readFileSync(join(trees, work.tree, file))) : '';
      const comments = text.match(/\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g) ?? [];
      const lines = comments.flatMap((comment) => comment.split('\n')).map((line) => line.trim());
      return lines.filter((line) => !stubOf(exercise).text.includes(line));
    }),
  );
}
