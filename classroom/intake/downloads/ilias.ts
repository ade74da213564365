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
export function labelIlias(entries: readonly SubmissionEntry[]): (EntryLabel | null)[] {
  const matches = entries.map(({ kind, name }) =>
    kind === 'folder' ? uploadPattern.exec(name) : null,
  );
  const logins = matches.flatMap((parts) => parts?.[3] ?? []);
  // If a login repeats, the names only resemble those of ILIAS: `Ann_Lee_lab_3`, `Ben_Lee_lab_3`.
  if (new Set(logins).size < logins.length) return entries.map(() => null);
  return entries.map((entry, index) => {
    const [, last, first, login] = matches[index] ?? [];
    if (login === undefined) return null;
    return {
      entry,
      owners: [{ ids: [login], name: `${first} ${last}` }],
      file: '',
      attemptKey: '',
    };
  });
}
