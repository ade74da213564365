import type { SubmissionEntry } from '../entry.ts';
import type { Label } from './label.ts';

/** Last name, first name, login and ILIAS' own number: getDirectoryNameFromUserData in class.ilExSubmission.php. */
const upload = /^(\p{L}[^_]*)_(\p{L}[^_]*)_(.+)_(\d+)$/u;

/** ILIAS, "Download All Returned Files": folders such as `Example_Ann_aexample_6543`. */
export function labelIlias(entries: readonly SubmissionEntry[]): (Label | null)[] {
  const found = entries.map(({ kind, name }) => (kind === 'folder' ? upload.exec(name) : null));
  const logins = found.flatMap((parts) => parts?.[3] ?? []);
  // Where a login comes twice, the names only look alike: `Ann_Lee_lab_3`, `Ben_Lee_lab_3`.
  if (new Set(logins).size < logins.length) return entries.map(() => null);
  return entries.map((entry, index) => {
    const [, last, first, login] = found[index] ?? [];
    if (login === undefined) return null;
    return { entry, owners: [{ ids: [login], name: `${first} ${last}` }], file: '', mark: '' };
  });
}
