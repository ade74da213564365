import { takesPenalty } from '../gradebook/cell.ts';
import type { Gradebook, UnsureTimes } from '../gradebook/gradebook.ts';
import { formatNameList } from './format-name-list.ts';

/** What the teacher should know of times that are unsure, a sentence or two for each kind. `nameOf` is undefined for whom it does not concern. */
export function tellUnsureTimes(
  { unknown, byFiles, byLearner = [], marked = [] }: UnsureTimes,
  nameOf: (id: string) => string | undefined,
): string[] {
  const tell = (what: string, ids: readonly string[]) => {
    const names = ids.flatMap((id) => nameOf(id) ?? []);
    return names.length > 0 ? [`${what}: ${formatNameList(names)}. ${todo}`] : [];
  };
  return [
    ...marked
      .flatMap((id) => nameOf(id) ?? [])
      .map(
        (name) =>
          `${name} is marked late, but the download doesn't say how late, so the minimum penalty applies. Enter the time in the roster's "submitted" column.`,
      ),
    ...tell('Submission time unknown, so the work counts as on time', unknown),
    ...tell('Late based only on file times, which may show when the files were copied', byFiles),
    ...tell(
      'On time based only on archive or commit times, which students can set themselves',
      byLearner,
    ),
  ];
}

/** The same for a gradebook: only of learners to whom it can make a difference. */
export function tellUnsureGrades({ rows, unsureTimes }: Gradebook): string[] {
  if (!unsureTimes) return [];
  const graded = rows.filter(
    ({ excused, cells }) =>
      !excused && cells.some((cell) => cell.attempt !== null && takesPenalty(cell)),
  );
  const names = new Map(
    graded.map(({ learner: { id, name } }) => [id, name === id ? id : `${name} (${id})`]),
  );
  return tellUnsureTimes(unsureTimes, (id) => names.get(id));
}

const todo = 'Enter the correct time in the roster\'s "submitted" column.';
