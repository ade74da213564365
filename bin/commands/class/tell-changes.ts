import { type CourseClass, formatDateTime, type GradeChange } from '../../../classroom/index.ts';
import { countNoun } from '../../../text/words.ts';
import { printText } from '../../terminal.ts';
import { printWrapped } from './print-wrapped.ts';

const shown = 20;

/** Prints whose grade is another than before and why; the whole list is kept beside the results. */
export async function tellChanges(course: CourseClass, isPreview: boolean): Promise<void> {
  const changes = await course.takeChanges();
  if (changes === null) return;
  const verb = isPreview ? 'would change' : 'changed';
  // The file outlives the run: it says itself when it was made and whether it counted.
  const title = `${formatDateTime(Date.now(), course.rules())}: ${countNoun(changes.length, 'grade')} ${verb}\n`;
  const name = isPreview ? 'changes-preview.txt' : 'changes.txt';
  const file = course.write(name, title + listText(changes));
  if (changes.length === 0) printText(`\nNo grades ${verb}.\n`);
  else {
    const more = changes.length - shown;
    printWrapped(
      `\n${countNoun(changes.length, 'grade')} ${verb}:\n${listText(changes.slice(0, shown))}${more > 0 ? `  and ${more} more.\n` : ''}Full list: ${file}\n`,
    );
  }
  if (isPreview && changes.length > 0)
    printText(
      "These changes haven't been applied. To apply them, run the same command without --preview.\n",
    );
}

function listText(changes: readonly GradeChange[]): string {
  return changes.map(tellChange).join('');
}

function tellChange({ learner, name, before, after, reasons }: GradeChange): string {
  const who = name === learner ? learner : `${name} (${learner})`;
  return `  ${who}: ${before} -> ${after}\n${reasons.map((line) => `    ${line}\n`).join('')}`;
}
