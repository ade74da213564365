import type { SubmissionEntry } from '../entry.ts';
import type { EntryLabel } from './label.ts';

/**
 * Matches the last name, first name, login and ILIAS user id.
 * Upstream: getDirectoryNameFromUserData in class.ilExSubmission.php.
 */
const uploadPattern = /^(\p{L}[^_]*)_(\p{L}[^_]*)_(.+)_(\d+)$/u;

/**
 * Labels entries from ILIAS's "Download All Returned Files", which has folders such as
 * `Example_Ann_aexample_6543`.
 */
export function labelIlias(entries: readonly SubmissionEntry[]): EntryLabel[] {
  const labels = entries.flatMap((entry) => {
    const [, last, first, login] = uploadPattern.exec(entry.name) ?? [];
    if (entry.kind !== 'folder' || login === undefined) return [];
    const owners = [{ ids: [login], name: `${first} ${last}` }];
    return { entry, owners, file: '', attemptKey: '' };
  });
  // If a login repeats, the names only resemble those of ILIAS: `Ann_Lee_lab_3`, `Ben_Lee_lab_3`.
  const logins = labels.flatMap(({ owners }) => owners[0]!.ids);
  return new Set(logins).size === logins.length ? labels : [];
}
