import type { Platform } from '../../../inputs/assignment/account.ts';
import { couldBeSamePerson } from '../../../inputs/common/name-words.ts';
import { listNameVariants } from '../../../inputs/common/normalize.ts';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { labelCanvas } from '../../../uploads/unpacking/downloads/canvas.ts';
import { labelMoodle } from '../../../uploads/unpacking/downloads/moodle.ts';
import type { SubmissionEntry } from '../../../uploads/unpacking/entry.ts';

/** An entry in a platform's download, which identifies the account to send feedback to. */
export interface Upload {
  readonly entry: string;
  /** The platform's id for a person or a team. */
  readonly account: string;
  /** The name as the platform writes it. Empty with anonymous grading. */
  readonly name: string;
  readonly file: string | null;
  readonly serial: number | undefined;
}

/** A platform account with its uploads, and the students who can read what is sent to it. */
export interface Mailbox {
  readonly account: string;
  readonly uploads: readonly Upload[];
  readonly recipients: readonly GradebookRow[];
}

export interface Mailboxes {
  readonly mailboxes: readonly Mailbox[];
  /** Students whose work was uploaded under a name that is neither theirs nor their team's. */
  readonly misnamed: readonly GradebookRow[];
}

/**
 * Works out which Moodle or Canvas account each student's feedback should go to. The account ids
 * are in the names of the entries (the files and folders in the platform's download), which
 * `entryNames` lists by student id.
 */
export function findMailboxes(
  platform: Platform,
  rows: readonly GradebookRow[],
  entryNames: ReadonlyMap<string, readonly string[]>,
): Mailboxes {
  const rowsByEntry = new Map<string, GradebookRow[]>();
  for (const row of rows) {
    for (const name of entryNames.get(row.learner.id) ?? [])
      rowsByEntry.getOrInsert(name, []).push(row);
  }
  const allUploads = readUploads(platform, [...rowsByEntry.keys()]);
  const mailboxes: Mailbox[] = [];
  const misnamed: GradebookRow[] = [];
  for (const [account, uploads] of Map.groupBy(allUploads, (upload) => upload.account)) {
    const sharing = [...new Set(uploads.flatMap(({ entry }) => rowsByEntry.get(entry)!))];
    const recipients = chooseRecipients(uploads[0]!.name, sharing);
    if (recipients.length > 0) mailboxes.push({ account, uploads, recipients });
    else misnamed.push(...sharing);
  }
  return { mailboxes, misnamed };
}

function readUploads(platform: Platform, names: readonly string[]): Upload[] {
  const entries = names.map(
    (name): SubmissionEntry => ({ name, stem: name, path: name, kind: 'unknown', modifiedMs: 0 }),
  );
  const moodle = labelMoodle(entries);
  const canvas = labelCanvas(entries);
  return names.flatMap((entry, index): Upload[] => {
    const label = moodle[index] ?? canvas[index];
    const owner = label?.owners[0];
    const account = owner?.accounts?.find((candidate) => candidate.platform === platform)?.name;
    if (!label || !owner || account === undefined) return [];
    return [{ entry, account, name: owner.name, file: label.file, serial: label.serial }];
  });
}

/**
 * Decides which of the students who share an upload can read its account. If the account has
 * exactly one student's name, only that student can. Otherwise a shared upload may be in the team's
 * account, which all of them can read. A single student only counts if the name could be theirs or
 * their group's, because a teacher can assign an entry to someone who didn't upload it.
 */
function chooseRecipients(name: string, sharing: readonly GradebookRow[]): readonly GradebookRow[] {
  const spellings = listNameVariants(name);
  const named = sharing.filter(({ learner }) =>
    listNameVariants(learner.name).some((spelling) => spellings.includes(spelling)),
  );
  if (named.length === 1) return named;
  if (sharing.length > 1) return sharing;
  return sharing.filter(
    ({ learner }) =>
      learner.name === learner.id ||
      [learner.name, learner.group].some(
        (candidate) => candidate !== '' && couldBeSamePerson(name, candidate),
      ),
  );
}
