import { getAttemptNumber } from '../../store/attempts.ts';
import type { Authorship } from '../../store/authorship.ts';
import type { StoredWork } from '../../store/parse-rows.ts';
import type { CorrectedUpload } from '../../uploads/times/decide-time.ts';
import type { MarkInput } from './class-marks.ts';

/** The records that change when an upload gets other authors. */
interface Enrollment extends MarkInput {
  readonly works: readonly StoredWork[];
}

/** One of a student's attempts, with its work for each exercise. */
interface Attempt {
  readonly upload: CorrectedUpload;
  readonly works: readonly StoredWork[];
}

/**
 * Returns the records of some students as they would be if an upload had these authors, and no other
 * upload were in dispute. This is only for showing what an answer would do.
 */
export function reassignUpload(
  input: Enrollment,
  { id: uploadId, authors: formerAuthors }: Authorship,
  authors: readonly string[],
  students: readonly string[],
): Enrollment {
  const records = input.authors!.map((one) => ({
    ...one,
    authors: one.id === uploadId ? authors : one.authors,
    isDisputed: false,
  }));
  const isMoved = ({ upload }: Attempt): boolean => upload.id === uploadId;
  const holder = formerAuthors.find((id) => input.uploads?.get(id)?.length);
  const moved = holder ? listAttempts(input, holder).filter(isMoved) : [];
  const attempts = students.map((id) => {
    const own = listAttempts(input, id);
    if (!authors.includes(id)) return [id, own.filter((one) => !isMoved(one))] as const;
    return [id, own.some(isMoved) ? own : addAttempts(id, own, moved, records)] as const;
  });
  return {
    ...input,
    authors: records,
    learners: input.learners.filter(({ id }) => students.includes(id)),
    uploads: new Map(attempts.map(([id, own]) => [id, own.map(({ upload }) => upload)])),
    works: attempts.flatMap(([, own]) => own.flatMap(({ works }) => works)),
  };
}

function listAttempts({ uploads, works }: Enrollment, student: string): Attempt[] {
  const own = works.filter(({ learner }) => learner === student);
  return (uploads?.get(student) ?? []).map((upload) => ({
    upload,
    works: own.filter((work) => getAttemptNumber(work) === upload.number),
  }));
}

/** The new attempts get unused numbers, because the teacher's choices refer to the others'. */
function addAttempts(
  learner: string,
  own: readonly Attempt[],
  added: readonly Attempt[],
  records: readonly Authorship[],
): Attempt[] {
  const attempts = [...own];
  for (const { upload, works } of added) {
    const number = attempts.length + 1;
    const attempt = {
      upload: { ...upload, number, unchangedSince: undefined },
      works: works.map((work) => ({ ...work, learner, attempt: number })),
    };
    const index = attempts.findLastIndex((one) => compareAttempts(one, attempt, records) <= 0);
    attempts.splice(index + 1, 0, attempt);
  }
  return attempts;
}

/** Orders attempts by their time, or else by the platform's numbers or by when they arrived. */
function compareAttempts(a: Attempt, b: Attempt, records: readonly Authorship[]): number {
  const compare = (read: (attempt: Attempt) => number | null | undefined): number =>
    (read(a) ?? Number.NaN) - (read(b) ?? Number.NaN);
  return (
    compare(({ works }) => works[0]?.submittedMs) ||
    compare(({ upload }) => upload.serial) ||
    compare(({ upload }) => upload.evidence.packedMs) ||
    compare(({ upload }) => records.findIndex(({ id }) => id === upload.id))
  );
}
