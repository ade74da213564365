import type { Account } from '../../assignment/account.ts';
import { parseParticipantNumber } from '../../assignment/roster-cells.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { Label } from './label.ts';

// mod/assign/classes/downloader.php of moodle/moodle: the full name (or the group's), the participant's number in this
// assignment (or the group's), the plugin; then a folder or, in a flat download, the file's name.
const name = /^(.+?)(?:_(\d+))?_assignsubmission_(file|onlinetext|comments)(?:_(.*))?$/;

/**
 * Moodle, "Download all submissions": `Ann Example_123456_assignsubmission_file_`. The archive's files carry the time of the
 * download (files/classes/local/archive_writer/zip_writer.php gives none), so nothing tells when they came.
 */
export function labelMoodle(entries: readonly SubmissionEntry[]): (Label | null)[] {
  return entries.map((entry) => {
    const [, person, number, plugin, file = ''] = name.exec(entry.name) ?? [];
    if (person === undefined) return null;
    const accounts: Account[] = number === undefined ? [] : [{ platform: 'Moodle', name: number }];
    // Where grading is anonymous, everybody is called "Participant".
    const isHidden = parseParticipantNumber(`${person} ${number}`) !== undefined;
    return {
      entry,
      owners: [{ ids: [], name: isHidden ? '' : person, accounts }],
      file: plugin === 'file' ? file : null,
      mark: '',
      submittedMs: null,
    };
  });
}
