import { parseLateMark } from '../assignment/vocabulary.ts';
import { normalizeId } from '../matching/normalize.ts';
import type { Seat } from '../matching/seat-learners.ts';
import type { LoadedAttempt } from './class-submissions.ts';

/** Adds what the names around an attempt's files say of its time. */
export function markLate(attempt: LoadedAttempt, seat: Seat): LoadedAttempt {
  if (attempt.late !== undefined) return attempt;
  const { relativePath: path, contents, matches, upload } = attempt;
  // An assistant can leave a note such as `LATE.txt`.
  const notes = contents.notes.filter((name) => /^\p{L}+(?:\.txt)?$/u.test(name));
  const paths = [path, contents.wrapper, upload, ...matches.files.values(), ...notes];
  const names = paths.flatMap((one) => one.split('/'));
  const lateName = names.find((name) => parseLateMark(withoutOwnName(name, seat)));
  if (lateName !== undefined) return { ...attempt, late: true, lateName };
  // In an archive or a repository, the learner has chosen the names.
  const [folder = ''] =
    attempt.kind === 'folder'
      ? (contents.wrapper + (upload || [...matches.files.values()][0])).split('/')
      : [];
  const isInTime = [...path.split('/'), folder].some((name) => parseLateMark(name) === false);
  return isInTime ? { ...attempt, late: false } : attempt;
}

/** A learner can be called Tarde. */
function withoutOwnName(name: string, { person, inRoster }: Seat): string {
  const own = inRoster
    ? normalizeId(`${person.name} ${person.id} ${person.group}`).split(/\P{L}+/u)
    : [];
  return name.replace(/[\p{L}\p{M}]+/gu, (word) => (own.includes(normalizeId(word)) ? '' : word));
}
