import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../../../exercises/index.ts';
import {
  isSameStub,
  listStubVersions,
  readStubHistory,
  stubHistoryFile,
} from '../../../../exercises/stub-updates/index.ts';
import { getStubPath, projectExercise } from '../../../inputs/assignment/project.ts';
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
  const text = readFileSync(getStubPath({ dir }), 'utf8');
  const stub = { text, exports: getExportedNames(text) };
  stubsByDir.set(dir, stub);
  return stub;
}

/** Returns whether the code is still the stub of any release. Comments don't count. */
export function isUnchangedStub(text: string, exercise: Pick<Exercise, 'dir' | 'file'>): boolean {
  return (
    text === getStub(exercise).text ||
    listDistinctStubs(exercise).some((stub) => hasSameCode(text, stub))
  );
}

const distinctStubsByDir = new Map<string, readonly string[]>();

/** Every file in a class is compared with these, and most versions only differ in their comments. */
function listDistinctStubs(exercise: Pick<Exercise, 'dir' | 'file'>): readonly string[] {
  const cached = distinctStubsByDir.get(exercise.dir);
  if (cached) return cached;
  if (exercise.file === projectExercise.file) return [getStub(exercise).text];
  const history = readStubHistory(join(exercise.dir, '..', '..', stubHistoryFile));
  const stubs = [getStub(exercise).text];
  for (const version of listStubVersions(history, exercise.file)) {
    if (!stubs.some((stub) => hasSameCode(version, stub))) stubs.push(version);
  }
  distinctStubsByDir.set(exercise.dir, stubs);
  return stubs;
}

function hasSameCode(text: string, stub: string): boolean {
  return isSameStub(text, stub, { ignoreComments: true });
}
