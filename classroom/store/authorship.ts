// Who wrote each upload. That's decided once and stored, because the roster keeps changing.

import * as v from 'valibot';
import { listOf } from '../inputs/common/stored-json.ts';
import type { UploadRecord } from '../uploads/times/upload-record.ts';
import { hashBytes } from '../uploads/unpacking/hash-tree.ts';

const ids = listOf(v.string());

const DecisionSchema = v.object({
  /** The students who get the upload. Someone who drops the class stays on this list. */
  authors: ids,
  /** Null while the authors are provisional, so that each run looks at the evidence again. */
  decidedBy: v.nullable(v.picklist(['evidence', 'answer'])),
  /** True if the evidence disagrees, so that the grades wait for the teacher. */
  isDisputed: v.boolean(),
  /** The team that it's named after, or else its sender's, as of the last run. */
  team: v.string(),
});

export const AuthorshipSchema = v.object({
  ...DecisionSchema.entries,
  /** See `createUploadId`. It survives a rename. */
  id: v.string(),
  /**
   * See `getUploadKey`. An upload that was never keyed has its tree instead. It's empty for an
   * upload without files, which only carries a team's extension, points or comment.
   */
  key: v.string(),
  /** The name of its entry, which is how the teacher refers to it. */
  name: v.string(),
  /** Its path in the download. See `getUploadPath`. */
  path: v.string(),
  /** The students under whose name it came. It's empty if it came under a team's name. */
  senders: ids,
  /** The students whom the upload itself names as its authors. Null if that was never read. */
  named: v.nullable(ids),
  /** Where it names them, for the teacher to read. */
  clue: v.string(),
  /** The decision from before its authors' teams last changed, for `roster=previous`. */
  previous: v.optional(DecisionSchema),
});

/** The record of one upload's authors. It outlives the files, because marks refer to it. */
export type Authorship = Readonly<v.InferOutput<typeof AuthorshipSchema>>;

/** Copies of a class that read the same upload give it the same id, so their marks can be merged. */
export function createUploadId(key: string, path: string): string {
  return hashBytes(`${key}\n${path}`).slice(0, 12);
}

/** Says where an upload is in the download, even if its entry holds several. */
export function getUploadPath({
  relativePath,
  upload,
}: Pick<UploadRecord, 'relativePath' | 'upload'>): string {
  return upload ? `${relativePath}/${upload}` : relativePath;
}

/** Gives a record's students their current ids. */
export function mapStudents(upload: Authorship, getId: (id: string) => string): Authorship {
  const { authors, senders, named, previous } = upload;
  // Two ids can turn out to be one student.
  const map = (students: readonly string[]): string[] => [...new Set(students.map(getId))];
  return {
    ...upload,
    authors: map(authors),
    senders: map(senders),
    named: named && map(named),
    previous: previous && { ...previous, authors: map(previous.authors) },
  };
}

/** Returns whether an upload stays with its authors. One student's own goes with whomever it matches. */
export function isSettledAndShared({ decidedBy, team, authors }: Authorship): boolean {
  return decidedBy === 'answer' || (decidedBy !== null && (team !== '' || authors.length > 1));
}
