import { resolve } from 'node:path';
import { type CourseClass, openClass } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { tellLine } from './tell-line.ts';

/** Opens the graded class in the folder `out` for as long as `use` takes. */
export async function withClass<T>(
  out: string,
  use: (course: CourseClass) => Promise<T>,
): Promise<T> {
  const course = await openClass(resolve(out), readCatalog(courseRoot), { log: tellLine });
  return use(course).finally(() => course.close());
}

/** Changes something in a graded class by hand, and writes the pages that it concerns. Gives what `change` gives. */
export async function changeClass<T>(
  out: string,
  change: (course: CourseClass) => Promise<T>,
): Promise<T> {
  return withClass(out, async (course) => {
    const pages = await course.followPages();
    const changed = await change(course);
    await pages.update();
    return changed;
  });
}

/** A learner's total in words, as it is now. */
export async function tellTotal(course: CourseClass, learner: string): Promise<string> {
  const { rows, of } = await course.gradebook();
  const { total, excused, undecided } = rows.find((row) => row.learner.id === learner)!;
  if (excused) return 'no grade';
  const points = `${total} of ${of} points`;
  return undecided > 0 ? `${points} so far, with ${undecided} still pending` : points;
}
