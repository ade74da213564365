import { tryRead } from '../../../inputs/common/file-errors.ts';
import type { SubmissionEntry } from '../entry.ts';
import { readSmallFile } from '../readers/read-small-file.ts';
import type { EntryLabel, LabelContext } from './label.ts';
import { parsePlatformTime } from './parse-platform-time.ts';

/**
 * Matches `Week 1_ann_attempt_2026-11-02-10-11-12_file.ts`, and the attempt's receipt, which ends
 * in `.txt` instead of a file name.
 */
const uploadPattern = /^(.+_([^_]+)_attempt_(\d{4}-\d\d-\d\d)-(\d\d-\d\d-\d\d))(?:_(.+)|\.txt)$/;

/**
 * Labels entries from Blackboard's "Assignment File Download". Each attempt has a time in the
 * server's zone, which the receipt names.
 */
export function labelBlackboard(
  entries: readonly SubmissionEntry[],
  context: LabelContext,
): EntryLabel[] {
  const paths = new Map(entries.map(({ name, path }) => [name, path]));
  return entries.flatMap((entry) => {
    const [, attempt, login, day, clock, file = null] = uploadPattern.exec(entry.name) ?? [];
    if (attempt === undefined) return [];
    const receiptPath = paths.get(`${attempt}.txt`);
    const receipt = receiptPath === undefined ? undefined : readReceipt(receiptPath);
    const local = `${day} ${clock!.replaceAll('-', ':')}`;
    const time = parsePlatformTime(`${local} ${receipt?.zone ?? ''}`, context);
    return {
      entry,
      owners: [{ ids: [receipt?.login ?? login!], name: receipt?.name ?? '' }],
      file,
      attemptKey: local,
      submittedMs: time?.ms ?? null,
      zone: time?.zone,
    };
  });
}

/**
 * Parses the first lines of a receipt: `Name: Ann Example (ann)`, `Date Submitted: Monday, November
 * 2, 2026 10:11:12 AM CET`.
 */
function readReceipt(path: string): { name?: string; login?: string; zone?: string } {
  // A forbidden receipt is reported when it's read as one of the attempt's notes.
  const text = tryRead('forbidden', () => readSmallFile(path))?.slice(0, 2000) ?? '';
  const [, name, login] = /^Name:\s*(.*?)\s*\(([^()]+)\)\s*$/m.exec(text) ?? [];
  const [, zone] =
    /^[^:\n]+:.*\d[:.h]\d\d.*\s(?![AP]M\b)([A-Z]{2,5}(?:[+-]\d\d:?\d\d)?)\s*$/m.exec(text) ?? [];
  return { name, login, zone };
}
