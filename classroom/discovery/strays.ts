import type { Answers } from '../assignment/answers.ts';
import type { FoundAttempt } from '../intake/attempt.ts';
import type { HandIn } from '../intake/hand-in.ts';
import { readSideFiles } from '../intake/reading/read-side-files.ts';
import { holdsCode, type SideFile } from '../intake/side-file.ts';
import type { Seat } from '../matching/seat-learners.ts';
import { ownersOfDocument } from './likely-owners.ts';

/** What teachers and platforms put beside the learners' entries. */
const teachers =
  /^_?(?:(?:sample|model|reference|muster)[ _-]?)?(?:solutions?|references?|l(?:ö|oe)sung(?:en)?|templates?|starter(?:[ _-]?code)?|stubs?|skeleton|handouts?|tests?|scripts?|reports?|summary|manifest|logs?|meta(?:data)?|instructions|rubric)(?:\.\w+)?$/i;

/** Words that mark a document as the teacher's, wherever they are in its name. */
const handouts =
  /template|instructions|rubric|handout|syllabus|vorlage|aufgabenstellung|模板|要求/i;

/** Whether the name of an entry says that no learner has handed it in. Without a roster, a teacher can be trying out a `reference`. */
export function isTeachers(name: string, hasRoster: boolean): boolean {
  return teachers.test(name) && (hasRoster || /^solutions$|\.(?:txt|md|log|html|pdf)$/i.test(name));
}

/** Whether the teacher has said that an entry, or a kind of file, holds no work. */
export function isIgnored(subject: string, answers: Answers): boolean {
  return answers.getText(subject) === 'ignore';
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

const documentEndings =
  /\.(?:docx?|odt|rtf|pages|pdf|gdoc|gslides|msg|pptx?|odp|key|xlsx?|ods|wps|png|jpe?g|gif|heic|webp|bmp|svg|mp4|mov)$/i;

/** A document about an extension or an excuse may be the teacher's, even if it has a learner's name. */
const exceptions = /extension|excuse|verlängerung|entschuldig|延期|请假/i;

/** Whether an attempt has only documents, pictures or notes. */
export function isDocument({ parts }: FoundAttempt, isNotes: boolean): boolean {
  return parts.every(
    ({ entry: { name, kind } }) =>
      kind === 'unknown' && (isNotes || documentEndings.test(name)) && !exceptions.test(name),
  );
}

/** Gives each unmatched document to the learner that it names, if that learner has submitted work. */
export function attachDocuments(seats: readonly Seat[]): Seat[] {
  const isLoose = ({ inRoster, handIns }: Seat) =>
    !inRoster && handIns.every((handIn) => handIn.isDocument && isPlain(handIn));
  const findOwners = ownersOfDocument(seats.filter((seat) => !isLoose(seat)));
  const missed = listMissed(seats);
  const handIns = new Map(seats.map((seat) => [seat, seat.handIns]));
  for (const document of seats.filter(isLoose)) {
    const name = document.handIns[0]!.names[0]!;
    // A text with only a first name can be the teacher's note about that learner.
    const [owner, ...others] = findOwners(name, documentEndings.test(name));
    const isInDoubt = others.length > 0 || document.perhaps.some((doubt) => missed.has(doubt));
    if (isInDoubt || !owner?.handIns.some(({ files }) => files?.length)) continue;
    handIns.set(owner, [...handIns.get(owner)!, ...document.handIns]);
    handIns.delete(document);
  }
  return [...handIns].map(([seat, own]) => ({ ...seat, handIns: own }));
}

/** The entries that are only texts or documents, such as a platform's log, and that no learner of the roster can be missing. */
export function listStrays(
  seats: readonly Seat[],
  isNotes: (attempt: FoundAttempt) => boolean,
): Seat[] {
  const missed = listMissed(seats);
  const isComplete = seats.every(({ handIns }) => handIns.length > 0);
  const isStray = (handIn: HandIn) =>
    isPlain(handIn) &&
    (handIn.attempts.every(isNotes) ||
      (handIn.isDocument && (isComplete || handouts.test(handIn.names[0]!))));
  return seats.filter(
    ({ inRoster, perhaps, handIns }) =>
      !inRoster && !perhaps.some((doubt) => missed.has(doubt)) && handIns.every(isStray),
  );
}

/** The doubts about entries that may be from a learner who has no other. */
function listMissed(seats: readonly Seat[]): Set<string> {
  return new Set(seats.flatMap(({ inRoster, perhaps }) => (inRoster ? perhaps : [])));
}

/** False if a platform's label says that somebody submitted it. */
function isPlain({ owners, isShared }: HandIn): boolean {
  return !isShared && owners.every(({ ids, name }) => ids[0] === name);
}
