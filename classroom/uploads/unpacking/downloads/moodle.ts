import type { Account } from '../../../inputs/assignment/account.ts';
import { parseParticipantNumber } from '../../../inputs/assignment/roster-cells.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { EntryLabel } from './label.ts';

// Matches the participant's or group's full name, their number in this assignment, and the plugin.
// In a flat download, the file name follows.
// Upstream: mod/assign/classes/downloader.php in moodle/moodle.
const uploadPattern = /^(.+?)(?:_(\d+))?_assignsubmission_(file|onlinetext|comments)(?:_(.*))?$/;

/**
 * Labels entries from Moodle's "Download all submissions": `Ann
 * Example_123456_assignsubmission_file_`. The submission time is unknown, because the files have
 * the download's time (files/classes/local/archive_writer/zip_writer.php doesn't set one).
 */
export function labelMoodle(entries: readonly SubmissionEntry[]): EntryLabel[] {
  return entries.flatMap((entry) => {
    const [, person, number, plugin, file = ''] = uploadPattern.exec(entry.name) ?? [];
    if (person === undefined) return [];
    const accounts: Account[] = number === undefined ? [] : [{ platform: 'Moodle', name: number }];
    // With anonymous grading, everyone is called "Participant".
    const isAnonymous = parseParticipantNumber(`${person} ${number}`) !== undefined;
    return {
      entry,
      owners: [{ ids: [], name: isAnonymous ? '' : person, accounts }],
      file: plugin === 'file' ? file : null,
      attemptKey: '',
      submittedMs: null,
    };
  });
}
