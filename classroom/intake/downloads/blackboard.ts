import { readFileSync } from 'node:fs';
import type { SubmissionEntry } from '../entry.ts';
import { encodePath } from '../file-name.ts';
import type { Label, LabelPlace } from './label.ts';
import { readMoment } from './read-moment.ts';

/** `Week 1_ann_attempt_2026-11-02-10-11-12_file.ts`, and the receipt of the attempt: the same without a file, `.txt`. */
const upload = /^(.+)_([^_]+)_attempt_(\d{4})-(\d\d)-(\d\d)-(\d\d)-(\d\d)-(\d\d)(?:_(.+)|\.txt)$/;

/** Blackboard, "Assignment File Download". Each attempt has its time, in the server's zone; the receipt names the zone. */
export function labelBlackboard(
  entries: readonly SubmissionEntry[],
  place: LabelPlace,
): (Label | null)[] {
  const parts = entries.map(({ name }) => upload.exec(name));
  const receipts = new Map(
    entries.flatMap((entry, index) =>
      parts[index] && parts[index][9] === undefined
        ? [[markOf(parts[index]), readReceipt(entry.path)] as const]
        : [],
    ),
  );
  return entries.map((entry, index) => {
    const found = parts[index];
    if (!found) return null;
    const receipt = receipts.get(markOf(found));
    const [, , login, year, month, day, hour, minute, second, file] = found;
    const local = `${year}-${month}-${day} ${hour}:${minute}:${second}`;
    const moment = readMoment(`${local} ${receipt?.zone ?? ''}`, place);
    return {
      entry,
      owners: [{ ids: [receipt?.login ?? login!], name: receipt?.name ?? '' }],
      file: file ?? null,
      mark: local,
      submittedMs: moment?.ms ?? null,
      zone: moment?.zone,
    };
  });
}

function markOf(found: RegExpExecArray): string {
  return found.slice(1, 9).join('_');
}

/** The first lines of a receipt: `Name: Ann Example (ann)`, `Date Submitted: Monday, November 2, 2026 10:11:12 AM CET`. */
function readReceipt(path: string): { name?: string; login?: string; zone?: string } {
  const text = readFileSync(encodePath(path), 'utf8').slice(0, 2000);
  const [, name, login] = /^\uFEFF?Name:\s*(.*?)\s*\(([^()]+)\)\s*$/m.exec(text) ?? [];
  const [, zone] =
    /^[^:\n]+:.*\d[:.h]\d\d.*\s(?![AP]M\b)([A-Z]{2,5}(?:[+-]\d\d:?\d\d)?)\s*$/m.exec(text) ?? [];
  return { ...(name !== undefined && { name, login: login! }), ...(zone && { zone }) };
}
