import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';

/**
 * Passes every core path (★) exercise in a new workspace, and returns its files as [path, text]
 * pairs.
 */
export function finishCorePath(): [string, string][] {
  const folder = mkdtempSync(join(tmpdir(), 'course-finale-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const workspace = join(folder, 'my-cluster');
  course(folder, ['init']);
  for (const exercise of readCatalog(courseRoot).filter(({ heart }) => heart)) {
    writeFileSync(join(workspace, exercise.file), readReferenceSource(exercise));
    course(workspace, ['grade', exercise.id]);
  }
  return readdirSync(workspace, { recursive: true, encoding: 'utf8' })
    .filter((path) => !/^(\.course\/types|\.course-bin\/kit\.mjs|node_modules)/.test(path))
    .filter((path) => statSync(join(workspace, path)).isFile())
    .map((path) => [path, readFileSync(join(workspace, path), 'utf8')]);
}
