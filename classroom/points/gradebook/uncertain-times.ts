import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { UncertainTimes } from '../../store/uncertain-times.ts';
import { formatTimeCommand } from '../../uploads/times/wording.ts';
import { takesPenalty } from './cell.ts';
import type { Gradebook } from './gradebook.ts';

const causes: readonly (readonly [keyof UncertainTimes, string])[] = [
  ['marked', "Marked late, but the download doesn't say how late, so the minimum penalty applies"],
  ['unknown', 'Submission time unknown, so the work counts as on time'],
  ['zoneless', "The penalty depends on the platform's time zone, which is taken to be UTC"],
  [
    'packedLate',
    "On time according to the platform or the roster, but packed late by the student's clock",
  ],
  ['byFiles', 'Late based only on file times, which may show when the files were copied'],
  ['byLearner', 'On time based only on archive or commit times, which students can set themselves'],
];

/** Returns a warning for each kind of doubt about the times in these rows. */
export function describeUncertainGrades({ rows, unsureTimes }: Gradebook): string[] {
  const graded = rows.filter(
    ({ excused, cells }) =>
      !excused && cells.some((cell) => cell.attempt !== null && takesPenalty(cell)),
  );
  return causes.flatMap(([doubt, cause]) => {
    const ids = new Set(unsureTimes[doubt]);
    const affected = graded.filter(({ learner }) => ids.has(learner.id));
    if (affected.length === 0) return [];
    const names = affected.map(({ learner }) => formatLearnerName(learner));
    const fix =
      doubt === 'zoneless'
        ? 'Set "timeZone" in the assignment, and grade again'
        : `To correct a time, run ${formatTimeCommand(affected.length === 1 ? affected[0]!.learner.id : undefined)}`;
    return `${cause}: ${formatNameList(names)}. ${fix}.`;
  });
}
