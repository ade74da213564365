import type { Answers } from '../assignment/answers.ts';
import type { FoundAttempt } from '../intake/attempt.ts';
import type { HandIn } from '../intake/hand-in.ts';
import { readSideFiles } from '../intake/reading/read-side-files.ts';
import { holdsCode, type SideFile } from '../intake/side-file.ts';
import type { Seat } from '../matching/seat-learners.ts';

/** What teachers and platforms put beside the learners' entries. */
const teachers =
  /^_?(?:(?:sample|model|reference|muster)[ _-]?)?(?:solutions?|references?|l(?:ö|oe)sung(?:en)?|templates?|starter(?:[ _-]?code)?|stubs?|skeleton|handouts?|tests?|scripts?|reports?|summary|manifest|logs?|meta(?:data)?|instructions|rubric)(?:\.\w+)?$/i;

/** Whether the name of an entry says that no learner has handed it in. Without a roster, a teacher can be trying out a `reference`. */
export function isTeachers(name: string, hasRoster: boolean): boolean {
  return teachers.test(name) && (hasRoster || /^solutions$|\.(?:txt|md|log|html|pdf)$/i.test(name));
}

/** Whether the teacher has said that an entry, or a kind of file, holds no work. */
export function isIgnored(subject: string, answers: Answers): boolean {
  return answers.textFor(subject) === 'ignore';
}

/** The files of an attempt that is only a text without code, such as a receipt; else null. */
export async function readAsNotes({ parts }: FoundAttempt): Promise<SideFile[] | null> {
  if (parts.some(({ entry }) => entry.kind !== 'unknown')) return null;
  const read = await Promise.all(parts.map(({ entry }) => readSideFiles(entry.path, entry.name)));
  const files = read.flat();
  const isNote = ({ name, text }: SideFile) =>
    text !== null && !holdsCode(text) && !/\.(?:icloud|rtf|pdf|url|gdoc|webloc)$/i.test(name);
  return files.length > 0 && files.every(isNote) ? files : null;
}

/** The entries that are only texts, such as a platform's log, and that no learner of the roster can be missing. */
export function listStrays(
  seats: readonly Seat[],
  isNotes: (attempt: FoundAttempt) => boolean,
): Seat[] {
  const missed = new Set(seats.flatMap(({ inRoster, perhaps }) => (inRoster ? perhaps : [])));
  // A platform's label says that somebody has handed it in.
  const isPlain = ({ owners }: HandIn) => owners.every(({ ids, name }) => ids[0] === name);
  return seats.filter(
    ({ inRoster, perhaps, handIns }) =>
      !inRoster &&
      !perhaps.some((doubt) => missed.has(doubt)) &&
      handIns.every((handIn) => isPlain(handIn) && handIn.attempts.every(isNotes)),
  );
}
