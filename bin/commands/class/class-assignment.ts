import {
  ClassInputError,
  copyForLearners,
  readAssignment,
  readAssignmentFile,
} from '../../../classroom/index.ts';
import { readGoals } from '../../../cluster/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { itemsOf, readCourseOutline } from '../../../learner/index.ts';
import { printData } from '../../terminal.ts';

/** Prints the version of an assignment that can be shared with learners. */
export async function classAssignment(path: string): Promise<void> {
  const file = await readAssignmentFile(path);
  const { catalog, outline } = await readCourseOutline(courseRoot);
  const { lessons = [], goals = [] } = await readAssignment(file, catalog);
  const lessonIds = itemsOf(outline).flatMap(({ kind, id }) => (kind === 'lesson' ? [id] : []));
  requireKnown(path, 'lesson', lessons, lessonIds);
  requireKnown(
    path,
    'goal',
    goals,
    readGoals(courseRoot).map(({ name }) => name),
  );
  printData(await copyForLearners(file, catalog));
}

/**
 * Throws for an unknown id. A learner's workspace silently ignores one, so this is the teacher's
 * chance to notice it.
 */
function requireKnown(
  path: string,
  kind: string,
  ids: readonly string[],
  known: readonly string[],
): void {
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return;
  throw new ClassInputError(
    `${path}: there is no ${kind} "${unknown}".`,
    `Choose from: ${known.join(', ')}.`,
  );
}
