import { hasStarted } from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/** Lists the teams that share several uploads with different work. */
export function listDividedGroups(
  learners: readonly LearnerSubmissions[],
  exercises: readonly string[],
): string[] {
  const groups = Map.groupBy(learners, ({ person }) => person.group);
  groups.delete('');
  return [...groups].flatMap(([group, members]) => {
    // A member who has moved may have an upload that isn't this team's.
    const { attempts, submissions } = members[0]!;
    const shared = attempts.filter(({ id }) =>
      members.every((one) => one.attempts.some((its) => its.id === id)),
    );
    const hashesBySubmission = submissions.map((submission) =>
      listWorkHashes(
        shared.filter(({ path }) => submission.attempts.some((one) => one.path === path)),
        exercises,
      ),
    );
    const containsAll = (hashes: readonly string[]) =>
      hashesBySubmission.flat().every((hash) => hashes.includes(hash));
    return hashesBySubmission.length === 0 || hashesBySubmission.some(containsAll) ? [] : [group];
  });
}

/**
 * Returns the hash of the last edited file for each exercise. A submission with only stubs or
 * unreadable files gets a placeholder that differs from any real work.
 */
function listWorkHashes(
  attempts: readonly LoadedAttempt[],
  exercises: readonly string[],
): string[] {
  const files = exercises.flatMap((id) => {
    const last = attempts.findLast(({ matches }) => hasStarted(matches, id));
    return last ? [last.matches.hashes.get(id)!] : [];
  });
  return files.length === 0 && attempts.length > 0 ? ['no work'] : files;
}
