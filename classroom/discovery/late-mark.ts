import { readLateMark } from '../assignment/vocabulary.ts';
import { normalizeId } from '../matching/normalize.ts';
import type { Seat } from '../matching/seat-learners.ts';
import type { ReadAttempt } from './arrival.ts';

/** Adds what the names around an attempt's files say of its time. */
export function markLate(attempt: ReadAttempt, seat: Seat): ReadAttempt {
  if (attempt.late !== undefined) return attempt;
  const { place: path, work, found, upload } = attempt;
  // An assistant can leave a note such as `LATE.txt`.
  const notes = work.notes.filter((name) => /^\p{L}+(?:\.txt)?$/u.test(name));
  const paths = [path, work.wrapper, upload, ...found.files.values(), ...notes];
  const names = paths.flatMap((one) => one.split('/'));
  const lateBy = names.find((name) => readLateMark(withoutOwnName(name, seat)));
  if (lateBy !== undefined) return { ...attempt, late: true, lateBy };
  // In an archive or a repository, the learner has chosen the names.
  const [folder = ''] =
    attempt.kind === 'folder'
      ? (work.wrapper + (upload || [...found.files.values()][0])).split('/')
      : [];
  const isInTime = [...path.split('/'), folder].some((name) => readLateMark(name) === false);
  return isInTime ? { ...attempt, late: false } : attempt;
}

/** A learner can be called Tarde. */
function withoutOwnName(name: string, { person, inRoster }: Seat): string {
  const own = inRoster
    ? normalizeId(`${person.name} ${person.id} ${person.group}`).split(/\P{L}+/u)
    : [];
  return name.replace(/[\p{L}\p{M}]+/gu, (word) => (own.includes(normalizeId(word)) ? '' : word));
}
