import type { Authorship } from '../../store/authorship.ts';

/** Creates a function that says whether some students are one person, or all wrote one upload. */
export function createCoauthorCheck(
  uploads: readonly Authorship[],
): (ids: readonly string[]) => boolean {
  const written = new Map<string, Authorship[]>();
  for (const upload of uploads.filter(({ key }) => key)) {
    for (const id of upload.authors) written.getOrInsert(id, []).push(upload);
  }
  return (ids) =>
    ids.length < 2 ||
    (written.get(ids[0]!) ?? []).some(({ authors }) => ids.every((id) => authors.includes(id)));
}
