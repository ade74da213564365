import {
  type CourseClass,
  formatLearnerName,
  type Gradebook,
  isProject,
} from '../../../classroom/index.ts';
import { printSection } from './print-findings.ts';

const maxMessages = 8;

/** Says what to do about the final projects that have no grade, once for each different cause. */
export async function printHeldProjects(course: CourseClass, { rows }: Gradebook): Promise<void> {
  const namesByMessage = new Map<string, string[]>();
  for (const { learner, cells, excused } of rows) {
    const cell = cells.find(({ exercise }) => isProject({ id: exercise }));
    if (excused || !cell?.aside || cell.override) continue;
    const record = await course.store.data.getRecord(cell.job!);
    const message = record?.problem?.message ?? cell.aside;
    namesByMessage.getOrInsert(message, []).push(formatLearnerName(learner));
  }
  const lines = [...namesByMessage]
    .slice(0, maxMessages)
    .flatMap(([message, names]) => [
      `${names.join(', ')}:`,
      ...message.split('\n').map((line) => `  ${line}`),
    ]);
  printSection(
    'Projects on hold',
    lines,
    '`class mark` shows every hold, with the code and any failure, and lets you set the points.',
  );
}
