import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { ResultRecord } from '../../verdict/record.ts';
import type { GradeRequest, Grader } from '../grader.ts';
import { notebook, readReferenceSource } from './exercises.ts';

/** `timeLimitMs` defaults to the exercise's own limit. */
type GradeOptions = Pick<GradeRequest, 'owner' | 'wallClockFactor'> & {
  readonly timeLimitMs?: number;
};

/** A temporary learner directory for the fixture exercise. */
export class Workspace {
  readonly root = mkdtempSync(join(tmpdir(), 'workspace-'));

  /** `file` is relative to the workspace. */
  write(file: string, text: string): void {
    const path = join(this.root, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }

  /** Writes `text` as the solution and grades it. */
  grade(
    grader: Grader,
    text: string,
    { timeLimitMs = notebook.timeLimitMs, ...options }: GradeOptions = {},
  ): Promise<ResultRecord> {
    this.write(notebook.file, text);
    return grader.grade({ exercise: { ...notebook, timeLimitMs }, root: this.root, ...options });
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true });
  }
}

/** Returns the reference solution with `find` replaced. Throws if `find` doesn't occur. */
export function referenceWith(find: string, replace: string): string {
  const text = readReferenceSource(notebook);
  if (!text.includes(find)) throw new Error(`the reference does not hold ${find}`);
  return text.replace(find, () => replace);
}

/** Returns each test's status by id. */
export function getStatuses({ tests }: ResultRecord): Record<string, string> {
  return Object.fromEntries(tests.map(({ id, status }) => [id, status]));
}
