import { parseWallClock } from '../../assignment/written-date.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { Label, LabelPlace, Owner } from './label.ts';
import { placeInZone } from './read-moment.ts';

/** The numbers of the user and of the assignment. */
const upload = /^(\d+)-\d+ - (.+)$/;

/**
 * Brightspace, "Download" of all submissions: `70001-81001 - Ann Example - Nov 29, 2026 1117 PM`, a folder for each attempt. Older
 * versions put the school's id before the name, and the file's name behind the time.
 */
export function labelBrightspace(
  entries: readonly SubmissionEntry[],
  place: LabelPlace,
): (Label | null)[] {
  return entries.map((entry) => {
    const [, user, rest] = upload.exec(entry.name) ?? [];
    const parts = rest?.split(' - ') ?? [];
    const dates = parts.map(parseWallClock);
    const at = dates.findIndex((date, index) => index > 0 && typeof date === 'number');
    if (user === undefined || at < 0) return null;
    const owner = { ids: parts.slice(0, at - 1), name: parts[at - 1]! };
    const accounts: Owner['accounts'] = [{ platform: 'Brightspace', name: user }];
    // The time is that of the teacher's account, and names no zone.
    const { ms, zone } = placeInZone(dates[at] as number, '', place);
    return {
      entry,
      owners: [{ ...owner, accounts }],
      file: parts.slice(at + 1).join(' - '),
      mark: parts[at]!,
      submittedMs: ms,
      zone,
    };
  });
}
