import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';

/** The weeks of `class plan`. */
export const planWeeks: readonly { readonly title: string; readonly exercises: string[] }[] =
  JSON.parse(readFileSync(join(courseRoot, 'lessons', 'plan.json'), 'utf8')).weeks;

/**
 * Writes a class in which the student `ada` submitted the first accepted solution of each exercise
 * of a week (1 to 12). Returns the arguments that grade it and that prepare her interview.
 */
export function writePlanWeek(
  folder: string,
  week: number,
): Record<'grade' | 'interview', string[]> {
  const { exercises } = planWeeks[week - 1]!;
  const [submissions, out] = [join(folder, 'in'), join(folder, 'out')];
  for (const { id, answerKey, file } of readCatalog(courseRoot)) {
    if (!exercises.includes(id)) continue;
    const accepted = join(answerKey, secretFiles.accepted);
    cpSync(join(accepted, readdirSync(accepted).sort()[0]!), join(submissions, 'ada', file));
  }
  writeFileSync(join(submissions, 'assignment.json'), JSON.stringify({ exercises }));
  return {
    grade: ['class', 'grade', submissions, '--out', out, '--jobs', '1'],
    interview: ['class', 'interview', 'ada', '--out', out, '--seed', '1'],
  };
}
