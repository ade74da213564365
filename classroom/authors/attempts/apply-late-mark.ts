import { parseLateMark } from '../../inputs/assignment/vocabulary.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { addEvidence, isMarkedLate } from '../../uploads/times/time-evidence.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { LoadedAttempt } from './class-submissions.ts';

/** Marks an attempt as late or on time if a folder or file name says so. */
export function applyLateMark(attempt: LoadedAttempt, learner: MatchedLearner): LoadedAttempt {
  if (isMarkedLate(attempt.evidence) !== undefined) return attempt;
  const { relativePath, contents, matches, upload } = attempt;
  // A teaching assistant may leave a note such as `LATE.txt`.
  const notes = contents.notes.filter((name) => /^\p{L}+(?:\.txt)?$/u.test(name));
  const paths = [relativePath, contents.archivePrefix, upload, ...matches.files.values(), ...notes];
  const names = paths.flatMap((fullPath) => fullPath.split('/'));
  const lateName = names.find((name) => parseLateMark(stripLearnerName(name, learner)));
  if (lateName !== undefined)
    return addEvidence(attempt, { marks: [{ by: 'name', isLate: true, name: lateName }] });
  // Don't trust "on time" inside an archive or a repository, because the student chose those names.
  const [folder = ''] =
    attempt.kind === 'folder'
      ? (contents.archivePrefix + (upload || [...matches.files.values()][0])).split('/')
      : [];
  const name = [...relativePath.split('/'), folder].find((one) => parseLateMark(one) === false);
  return name ? addEvidence(attempt, { marks: [{ by: 'name', isLate: false, name }] }) : attempt;
}

/** Removes the student's own name, because a name like Tarde also means "late". */
function stripLearnerName(name: string, { person, inRoster }: MatchedLearner): string {
  const ownWords = inRoster
    ? normalizeId(`${person.name} ${person.id} ${person.group}`).split(/\P{L}+/u)
    : [];
  return name.replace(/[\p{L}\p{M}]+/gu, (word) =>
    ownWords.includes(normalizeId(word)) ? '' : word,
  );
}
