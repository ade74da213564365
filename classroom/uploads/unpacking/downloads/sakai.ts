import type { SubmissionEntry } from '../entry.ts';
import type { EntryLabel } from './label.ts';

/**
 * Matches `Example, Ann(aexample)`, or several people separated by `; `. In a flat download, the
 * attachment type and file name follow.
 */
const uploadPattern =
  /^((?:[^,()]+,(?:[^()]*[^()\s])?\([^()\s]+\)(?:; )?)+)(?:_(?:[^_]*\)_)?(.+))?$/;
/** Matches a group's name followed by its Sakai UUID. */
const groupPattern = /^(.+) \([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\)$/;
const personPattern = /([^,();]+,[^()]*)\(([^()\s]+)\)/g;

/**
 * Labels entries from Sakai's "Download All", which has a folder per submission inside one for the
 * assignment. The time is in `timestamp.txt`.
 * Upstream: zipSubmissions in AssignmentServiceImpl.java.
 */
export function labelSakai(entries: readonly SubmissionEntry[]): EntryLabel[] {
  return entries.flatMap((entry) => {
    const [, people, file = ''] = uploadPattern.exec(entry.name) ?? [];
    const [, team] = groupPattern.exec(entry.name) ?? [];
    if (team !== undefined)
      return { entry, owners: [{ ids: [], name: team }], file: '', attemptKey: '' };
    if (people === undefined) return [];
    const owners = [...people.matchAll(personPattern)].map(([, name, login]) => {
      return { ids: [login!], name: name!.trim() };
    });
    return { entry, owners, file, attemptKey: '' };
  });
}
