// The files that the site and the CLI both run, in the tests that compare them.

import { type Files, writeFiles } from '../../../classroom/testing/write-archives.ts';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';

export const catalog = readCatalog(courseRoot);
export const warmUp = findExercise('start/warm-up');
/**
 * These exercises are tested in every run, and they're the only ones in Firefox and WebKit. The last
 * one's simulation starts with a loop in its reference solution.
 */
export const smokeTestIds = [
  warmUp.id,
  'etcd/mvcc-store',
  'controllers/replicaset',
  'proxy/network-policy',
];

export function findExercise(id: string): Exercise {
  return catalog.find((each) => each.id === id)!;
}

/** Writes the files to a directory that lasts until the end of the test. */
export function writeWorkspace(files: Files): string {
  const root = createTempDir('course-points-');
  writeFiles(root, files);
  return root;
}

/** Returns a warm-up file whose function body starts on line 2. */
export function warmUpWith(...body: string[]): Files {
  const head = 'export function chooseNode(nodes: { name: string; ready: boolean }[]) {';
  return { [warmUp.file]: [head, ...body, '}'].join('\n') };
}

/** A last line for `warmUpWith`. */
export const importKit = "} import { parseQuantity } from 'course/kit'; {";
