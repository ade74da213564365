import type { SubmissionEntry } from '../entry.ts';
import { type EntryLabel, getOwnerKey } from './label.ts';

// Matches the sortable name without punctuation, an optional LATE, the user id, the file id and the
// file name. Group submissions have the group's name instead, and anonymous grading has `anon_` and
// a short id. A leading number, such as a student number, isn't the user id.
// Upstream: lib/content_zipper.rb in instructure/canvas-lms.
const uploadPattern = /^(?:(.+?)_)??(LATE_)?((?<=_)\d+|anon_[A-Za-z0-9]+)_(\d+)_(.+)$/;
const textEntryPattern = /^(?:(.+?)_)??(LATE_)?((?<=_)\d+|anon_[A-Za-z0-9]+)_(?:text|link)\.html$/;

/**
 * Labels entries from Canvas's "Download submissions": `exampleann_LATE_12345_678901_file-1.ts`.
 * The files have the download's time, so LATE is the only information about when they were
 * submitted.
 */
export function labelCanvas(entries: readonly SubmissionEntry[]): EntryLabel[] {
  const labels = entries.flatMap(labelEntry);
  // A file that was saved twice, as `a.ts` and `a (1).ts`, only counts once.
  const byName = new Map(labels.map((label) => [label.entry.name.replace(/ \(\d+\)/, ''), label]));
  const serials = [...byName.values()].flatMap((label) => label.serial ?? []);
  // Canvas file ids are unique. If one repeats, the names only resemble Canvas's: `lab_3_2_ann`,
  // `lab_3_2_ben`.
  const isCanvas = new Set(serials).size === serials.length && hasOneNameEach(labels);
  return isCanvas ? labels : [];
}

/**
 * A number that appears with two names can't be a user id: `ann_20261219_1200_a.zip`,
 * `ben_20261219_1300_a.zip`.
 */
function hasOneNameEach(labels: readonly EntryLabel[]): boolean {
  const owners = labels.flatMap((label) => label.owners);
  const names = new Map(owners.map((owner) => [getOwnerKey(owner), owner.name]));
  return owners.every((owner) => names.get(getOwnerKey(owner)) === owner.name);
}

function labelEntry(entry: SubmissionEntry): EntryLabel | [] {
  const match = uploadPattern.exec(entry.name) ?? textEntryPattern.exec(entry.name);
  const [, name = '', late, user, serial, file = null] = match ?? [];
  if (user === undefined) return [];
  return {
    entry,
    owners: [{ ids: [], name, accounts: [{ platform: 'Canvas', name: user }] }],
    file,
    attemptKey: '',
    submittedMs: null,
    late: late !== undefined,
    ...(serial !== undefined && { serial: Number(serial) }),
  };
}
