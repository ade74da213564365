import { basename, dirname } from 'node:path';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { isSortingFolder } from '../../uploads/unpacking/folder-names.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/** Formats an attempt's location in the submissions directory. */
export function formatAttempt({ name, upload, relativePath }: LoadedAttempt): string {
  const folder = basename(dirname(relativePath));
  const entry = isSortingFolder(folder) ? `${folder}/${name}` : name;
  return upload === '' || name.endsWith(upload) ? entry : `${entry}/${upload}`;
}

/** Formats a student as `Name (id)`, or just the id if there's no name. */
export function formatLearner({ person }: Pick<LearnerSubmissions, 'person'>): string {
  return formatLearnerName(person);
}

/** Returns a key that identifies an attempt within the class, regardless of order. */
export function getAttemptKey({ path, upload, origin, key }: LoadedAttempt): string {
  return `${path}\n${origin === 'commit' ? key : upload}`;
}
