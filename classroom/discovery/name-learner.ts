import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/** Where an attempt lies in the class's folder. */
export function nameAttempt({ name, upload }: LoadedAttempt): string {
  return upload === '' || name.endsWith(upload) ? name : `${name}/${upload}`;
}

/** A learner as a teacher knows them. */
export function nameLearner({ person: { id, name } }: Pick<LearnerSubmissions, 'person'>): string {
  return name === id ? id : `${name} (${id})`;
}

/** Tells the attempts of a class apart, in whatever order they stand. */
export function keyOfAttempt({ path, upload }: LoadedAttempt): string {
  return `${path}\n${upload}`;
}
