import type { ResultRecord } from '../../../grader/index.ts';
import { wording as reportWords } from '../../../grader/index.ts';
import { isProject } from '../../inputs/assignment/project.ts';
import type { GradebookCell } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';

/**
 * Explains to the marker why an exercise has no grade or why its tests didn't run. `record` must be
 * the full record.
 */
export function describeCauses(
  { learner }: GradebookRow,
  cell: GradebookCell,
  record: ResultRecord | null,
): string[] {
  const isMissing = cell.job === null;
  // A project's hold says for itself what comes next.
  const retry = isProject({ id: cell.exercise }) ? '' : ' `class grade` will retry it.';
  return [
    isMissing && learner.problem !== null && `The upload couldn't be read: ${learner.problem}`,
    isMissing && learner.remarks.length > 0 && `Left out:\n${learner.remarks.join('\n')}`,
    cell.aside !== null && `Set aside: ${cell.aside}.${retry}`,
    record?.problem && reportWords.problem(record.problem),
    cell.status === 'waiting' && "This hasn't been graded yet. Run `class grade` again.",
    cell.held && 'This grade is on hold. Answer the question about this student.',
    cell.open &&
      "No work was found, but some uploads weren't matched to any student. `class grade` lists them.",
  ].filter((cause) => typeof cause === 'string');
}
