import { type CourseClass, findLearnerRow, formatLearnerName } from '../../../classroom/index.ts';

/** Returns a student's full name and id, so that the teacher can see whom a command chose. */
export async function describeLearner(course: CourseClass, learner: string): Promise<string> {
  return formatLearnerName((await findLearnerRow(course, learner)).learner);
}
