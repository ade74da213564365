import {
  type CourseClass,
  formatDateTime,
  formatLearnerName,
  type GradeChange,
  listChangeNotes,
} from '../../../classroom/index.ts';
import { pluralize } from '../../../text/words.ts';
import { printText } from '../../terminal.ts';
import { printSection } from './print-findings.ts';
import { printWrapped } from './print-wrapped.ts';

const maxPrintedChanges = 20;

/** Prints which grades changed and why, and saves the full list next to the results. */
export async function printGradeChanges(course: CourseClass, isPreview: boolean): Promise<void> {
  const notes = isPreview ? [] : await listChangeNotes(course);
  const changes = await course.takeChanges();
  if (changes === null) return;
  const verb = isPreview ? 'would change' : 'changed';
  // The file outlives this run, so its title records when it was written and whether the changes
  // were applied.
  const title = `${formatDateTime(Date.now(), course.rules())}: ${pluralize(changes.length, 'grade')} ${verb}\n`;
  const name = isPreview ? 'changes-preview.txt' : 'changes.txt';
  const file = course.write(name, title + formatChanges(changes));
  if (changes.length === 0) printText(`\nNo grades ${verb}.\n`);
  else {
    const omitted = changes.length - maxPrintedChanges;
    printWrapped(
      `\n${pluralize(changes.length, 'grade')} ${verb}:\n${formatChanges(changes.slice(0, maxPrintedChanges))}${omitted > 0 ? `  and ${omitted} more.\n` : ''}Full list: ${file}\n`,
    );
  }
  printSection('Check your marking', notes);
  if (isPreview && changes.length > 0)
    printText(
      "These changes haven't been applied. To apply them, run the same command without --preview.\n",
    );
}

function formatChanges(changes: readonly GradeChange[]): string {
  return changes.map(formatChange).join('');
}

function formatChange({ learner, name, before, after, reasons }: GradeChange): string {
  const label = formatLearnerName({ id: learner, name });
  return `  ${label}: ${before} -> ${after}\n${reasons.map((line) => `    ${line}\n`).join('')}`;
}
