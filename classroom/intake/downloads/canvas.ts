import type { SubmissionEntry } from '../entry.ts';
import { keyOfOwner, type Label } from './label.ts';

// lib/content_zipper.rb of instructure/canvas-lms: the sortable name without signs, LATE, the user's number, the file's number
// and its name; a group's name in place of the person's; `anon_` and a short text where grading is anonymous. A number that comes
// first is somebody else's, such as a student number.
const upload = /^(?:(.+?)_)??(LATE_)?((?<=_)\d+|anon_[A-Za-z0-9]+)_(\d+)_(.+)$/;
const typed = /^(?:(.+?)_)??(LATE_)?((?<=_)\d+|anon_[A-Za-z0-9]+)_(?:text|link)\.html$/;

/**
 * Canvas, "Download submissions": `exampleann_LATE_12345_678901_file-1.ts`. The archive's files carry the time of the download,
 * so only the mark LATE tells when they came.
 */
export function labelCanvas(entries: readonly SubmissionEntry[]): (Label | null)[] {
  const labels = entries.map(labelOne);
  const serials = labels.flatMap((label) => label?.serial ?? []);
  // Canvas numbers every file once. Where a number comes twice, the names only look alike: `lab_3_2_ann`, `lab_3_2_ben`.
  const isCanvas = new Set(serials).size === serials.length && hasOneNameEach(labels);
  return isCanvas ? labels : entries.map(() => null);
}

/** A number that stands beside two names is no user's: `ann_20261219_1200_a.zip`, `ben_20261219_1300_a.zip`. */
function hasOneNameEach(labels: readonly (Label | null)[]): boolean {
  const owners = labels.flatMap((label) => label?.owners ?? []);
  const names = new Map(owners.map((owner) => [keyOfOwner(owner), owner.name]));
  return owners.every((owner) => names.get(keyOfOwner(owner)) === owner.name);
}

function labelOne(entry: SubmissionEntry): Label | null {
  const [, name = '', late, user, serial, file] = upload.exec(entry.name) ?? [];
  if (user !== undefined)
    return {
      ...ownedBy(entry, user, name, late),
      file: file!,
      serial: Number(serial),
    };
  const [, typist = '', typedLate, typedBy] = typed.exec(entry.name) ?? [];
  return typedBy === undefined
    ? null
    : { ...ownedBy(entry, typedBy, typist, typedLate), file: null };
}

function ownedBy(entry: SubmissionEntry, user: string, name: string, late: string | undefined) {
  return {
    entry,
    owners: [{ ids: [], name, accounts: [{ platform: 'Canvas' as const, name: user }] }],
    mark: '',
    submittedMs: null,
    late: late !== undefined,
  };
}
