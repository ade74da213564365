import { takesPenalty } from '../gradebook/cell.ts';
import type { Gradebook, UnsureTimes } from '../gradebook/gradebook.ts';
import { nameSome } from './name-some.ts';

/** What the teacher should know of times that are unsure, a sentence or two for each kind. `nameOf` is undefined for whom it does not concern. */
export function tellUnsureTimes(
  { unknown, byFiles, byLearner = [], marked = [] }: UnsureTimes,
  nameOf: (id: string) => string | undefined,
): string[] {
  const tell = (what: string, ids: readonly string[]) => {
    const names = ids.flatMap((id) => nameOf(id) ?? []);
    return names.length > 0 ? [`${what}: ${nameSome(names)}. ${todo}`] : [];
  };
  return [
    ...marked
      .flatMap((id) => nameOf(id) ?? [])
      .map(
        (name) =>
          `${name} is marked late, but the download does not tell how late, so the least counts. Write the time into the column "submitted" of the roster.`,
      ),
    ...tell('It is not known when these handed in, so their work counts as in time', unknown),
    ...tell('Late only by the times of their files, which can be those of a copy', byFiles),
    ...tell(
      'In time only by the times in their archives or commits, which learners can choose',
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

const todo = 'Write the right time into the column "submitted" of the roster.';
