import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../../exercises/index.ts';
import {
  isSameStub,
  listStubVersions,
  readStubHistory,
  stubHistoryFile,
} from '../../../exercises/stub-updates/index.ts';
import { getExportedNames } from './exported-names.ts';

/** The starter file that students get for an exercise. */
export interface Stub {
  readonly text: string;
  readonly exports: ReadonlySet<string>;
}

const stubsByDir = new Map<string, Stub>();

/** Returns an exercise's stub, which is cached after the first read. */
export function getStub({ dir }: Pick<Exercise, 'dir'>): Stub {
  const cached = stubsByDir.get(dir);
  if (cached) return cached;
  const text = readFileSync(join(dir, publicFiles.stub), 'utf8');
  const stub = { text, exports: getExportedNames(text) };
  stubsByDir.set(dir, stub);
  return stub;
}

/**
 * Returns whether the code is still the stub of any release. Comments don't count.
 */
export function isUnchangedStub(text: string, exercise: Pick<Exercise, 'dir' | 'file'>): boolean {
  const current = getStub(exercise).text;
  if (text === current) return true;
  const history = readStubHistory(join(exercise.dir, '..', '..', stubHistoryFile));
  return [current, ...listStubVersions(history, exercise.file)].some((stub) =>
    isSameStub(text, stub, { ignoreComments: true }),
  );
}
