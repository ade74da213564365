import { basename } from 'node:path';
import { addTo } from '../../../platform/index.ts';
import type { Platform } from '../../assignment/account.ts';
import type { GradebookRow } from '../../gradebook/gradebook.ts';
import { labelCanvas } from '../../intake/downloads/canvas.ts';
import { labelMoodle } from '../../intake/downloads/moodle.ts';
import type { ClassEntry } from '../../intake/entry.ts';
import { couldBeSamePerson } from '../../matching/name-words.ts';
import { listNameVariants } from '../../matching/normalize.ts';

/** An entry of a platform's download: the way back to those who uploaded it. */
export interface Upload {
  /** The platform's number for a person or a team. */
  readonly account: string;
  /** Their name as the platform writes it; empty where grading is anonymous. */
  readonly name: string;
  readonly file: string | null;
  readonly serial: number | undefined;
}

/** An account of a platform with its uploads, and the learners who read what is sent to it. */
export interface Mailbox {
  readonly account: string;
  readonly uploads: readonly Upload[];
  readonly readers: readonly GradebookRow[];
}

/** Whose the accounts in a download are. */
export interface Mailboxes {
  readonly boxes: readonly Mailbox[];
  /** Learners whose work came under a name that is neither theirs nor their team's. */
  readonly misnamed: readonly GradebookRow[];
}

/**
 * Finds the accounts in the names of learners' entries. `kept` is the class's fact `entries`; a class of an older version has
 * none, and knows only each learner's last entry.
 */
export function findMailboxes(
  platform: Platform,
  rows: readonly GradebookRow[],
  kept: string | null,
): Mailboxes {
  const accounts = new Map<string, { uploads: Upload[]; rows: Set<GradebookRow> }>();
  const entries = listEntries(rows, kept);
  for (const [name, upload] of readUploads(platform, [...entries.keys()])) {
    const known = accounts.get(upload.account) ?? { uploads: [], rows: new Set() };
    known.uploads.push(upload);
    for (const row of entries.get(name)!) known.rows.add(row);
    accounts.set(upload.account, known);
  }
  const misnamed: GradebookRow[] = [];
  const boxes = [...accounts].flatMap(([account, { uploads, rows: sharing }]) => {
    const readers = chooseReaders(uploads[0]!.name, [...sharing]);
    if (readers.length === 0) misnamed.push(...sharing);
    return readers.length === 0 ? [] : [{ account, uploads, readers }];
  });
  return { boxes, misnamed };
}

/** Entry's name -> the learners for whom it counts. */
function listEntries(rows: readonly GradebookRow[], kept: string | null) {
  const known = new Map<string, string[]>(JSON.parse(kept ?? '[]'));
  const entries = new Map<string, GradebookRow[]>();
  for (const row of rows) {
    const { id, entry } = row.learner;
    for (const name of known.get(id) ?? (entry === null ? [] : [basename(entry)]))
      addTo(entries, name, row);
  }
  return entries;
}

function readUploads(platform: Platform, names: readonly string[]): [string, Upload][] {
  const entries = names.map(
    (name): ClassEntry => ({ name, stem: name, path: name, kind: 'unknown', modifiedMs: 0 }),
  );
  const [moodle, canvas] = [labelMoodle(entries), labelCanvas(entries)];
  return names.flatMap((entry, index): [string, Upload][] => {
    const label = moodle[index] ?? canvas[index];
    const owner = label?.owners[0];
    const account = owner?.accounts?.find((one) => one.platform === platform)?.name;
    if (!label || !owner || account === undefined) return [];
    return [[entry, { account, name: owner.name, file: label.file, serial: label.serial }]];
  });
}

/**
 * Work that counts for several learners is in one member's account only if that has exactly this member's name. Any other can be
 * the team's, where all of them read. A teacher can also give an entry to a learner who did not upload it.
 */
function chooseReaders(name: string, sharing: readonly GradebookRow[]): readonly GradebookRow[] {
  const spellings = listNameVariants(name);
  const named = sharing.filter(({ learner }) =>
    listNameVariants(learner.name).some((spelling) => spellings.includes(spelling)),
  );
  if (named.length === 1) return named;
  if (sharing.length > 1) return sharing;
  return sharing.filter(
    ({ learner }) =>
      learner.name === learner.id ||
      [learner.name, learner.group].some((own) => own !== '' && couldBeSamePerson(name, own)),
  );
}
