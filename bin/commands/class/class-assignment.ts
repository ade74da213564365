import { copyForLearners, readAssignment, readAssignmentFile } from '../../../classroom/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { itemsOf, readCourseOutline } from '../../../learner/index.ts';
import { printData } from '../../terminal.ts';
import { requireKnown, requireKnownGoals } from './require-known.ts';

/** Prints the version of an assignment that can be shared with learners. */
export async function classAssignment(path: string): Promise<void> {
  const file = readAssignmentFile(path);
  const { catalog, outline } = await readCourseOutline(courseRoot);
  const { lessons = [], goals = [] } = await readAssignment(file, catalog);
  const lessonIds = itemsOf(outline).flatMap(({ kind, id }) => (kind === 'lesson' ? [id] : []));
  requireKnown(path, 'lesson', lessons, lessonIds);
  await requireKnownGoals(path, goals);
  printData(await copyForLearners(file, catalog));
}
