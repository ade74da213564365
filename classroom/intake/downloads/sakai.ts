import type { SubmissionEntry } from '../entry.ts';
import type { Label } from './label.ts';

/** `Example, Ann(aexample)`, several with `; ` between them; without folders, the kind and the name of the file behind it. */
const upload = /^((?:[^,()]+,(?:[^()]*[^()\s])?\([^()\s]+\)(?:; )?)+)(?:_(?:[^_]*\)_)?(.+))?$/;
/** Sakai's number behind a group's name. */
const group = /^(.+) \([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\)$/;
const person = /([^,();]+,[^()]*)\(([^()\s]+)\)/g;

/**
 * Sakai, "Download All" (zipSubmissions in AssignmentServiceImpl.java): a folder for each submission below one for the assignment,
 * with the time in `timestamp.txt`.
 */
export function labelSakai(entries: readonly SubmissionEntry[]): (Label | null)[] {
  return entries.map((entry) => {
    const [, people, file = ''] = upload.exec(entry.name) ?? [];
    const [, team] = group.exec(entry.name) ?? [];
    if (team !== undefined) return { entry, owners: [{ ids: [], name: team }], file: '', mark: '' };
    if (people === undefined) return null;
    const owners = [...people.matchAll(person)].map(([, name, login]) => {
      return { ids: [login!], name: name!.trim() };
    });
    return { entry, owners, file, mark: '' };
  });
}
