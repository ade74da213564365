import type { Exercise } from '../../../exercises/index.ts';
import type { UploadFiles } from './class-submissions.ts';

/**
 * Gives an upload the scores that `hand-in` recorded for it. An entry may hold several archives, so
 * a note only counts for the files that are nearest to it.
 */
export function attachRecordedScores(
  attempt: UploadFiles,
  catalog: readonly Exercise[],
): UploadFiles {
  const { files, scoresByFolder } = attempt.contents;
  const folders = [...scoresByFolder.keys()].sort((a, b) => b.length - a.length);
  const nearest = new Set(
    Array.from(files.keys(), (path) => folders.find((folder) => path.startsWith(folder))),
  );
  const recordedScores = folders
    .filter((folder) => (files.size > 0 ? nearest.has(folder) : folder.startsWith(attempt.upload)))
    .flatMap((folder) => catalog.flatMap(({ file }) => scoresByFolder.get(folder)!.get(file) ?? []))
    .filter(({ points }) => points?.earned);
  return { ...attempt, recordedScores };
}
