import { findDate } from '../../../inputs/assignment/written-date.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { EntryLabel, LabelContext, Owner } from './label.ts';
import { toPlatformTime } from './parse-platform-time.ts';

/** The name starts with the user id and the assignment id. */
const uploadPattern = /^(\d+)-\d+ - (.+)$/;
/** What a copy or an archive of the folder has after the time: ` (1).zip`. */
const fileSuffix = /(?: \(\d+\))?(?:\.(?:[a-z]{2,}|7z))*$/i;

/**
 * Labels entries from Brightspace's "Download" of all submissions, which has a folder per attempt:
 * `70001-81001 - Ann Example - Nov 29, 2026 1117 PM`. Older versions put the school's id before the
 * name, and the file name after the time. Throws ClassInputError if a time has unknown words.
 */
export function labelBrightspace(
  entries: readonly SubmissionEntry[],
  context: LabelContext,
): EntryLabel[] {
  return entries.flatMap((entry) => {
    const [, user, rest] = uploadPattern.exec(entry.name) ?? [];
    const parts = rest?.split(' - ') ?? [];
    const dates = parts.map((part) => findDate(part.replace(fileSuffix, '')));
    const dateIndex = dates.findIndex(
      (date, index) => index > 0 && date?.days.length === 1 && date.timeMs !== null,
    );
    if (user === undefined || dateIndex < 0) return [];
    const owner = { ids: parts.slice(0, dateIndex - 1), name: parts[dateIndex - 1]! };
    const accounts: Owner['accounts'] = [{ platform: 'Brightspace', name: user }];
    // The time is in the zone of the teacher's account, which the name doesn't include.
    const time = toPlatformTime(dates[dateIndex]!, context);
    if (!time)
      throw new ClassInputError(
        `It's unclear what "${dates[dateIndex]!.unknownWords.join(' ')}" means in the time of "${entry.name}".`,
        'Rename it, and write the time like "Nov 29, 2026 1117 PM".',
      );
    return {
      entry,
      owners: [{ ...owner, accounts }],
      file: parts.slice(dateIndex + 1).join(' - '),
      attemptKey: parts[dateIndex]!,
      submittedMs: time.ms,
      zone: time.zone,
    };
  });
}
