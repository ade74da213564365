import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { formatTextReport } from '../../grader/report/text.ts';
import { createFakeRecord, createFakeTest } from '../../grader/verdict/testing/fake-record.ts';
import type { LearnerSession } from '../../learner/index.ts';
import { withDiagnostics } from './diagnostics.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'etcd/watch')!;
const dir = mkdtempSync(join(tmpdir(), 'course-diagnostics-'));
afterAll(() => rmSync(dir, { recursive: true }));

mkdirSync(join(dir, 'etcd'));
writeFileSync(
  join(dir, 'etcd/watch.ts'),
  `import { later } from './later.ts';
  export function cancel(): void { later(() => {}); }
  export function drain(): void {}`,
);
writeFileSync(
  join(dir, 'etcd/later.ts'),
  `export const delay: string = 0;
  export function later(run: () => void): void { queueMicrotask(run); }`,
);

/** Returns the report of a test that failed after this call, on one line. */
async function report(call: string): Promise<string> {
  const tests = [createFakeTest('A', 'works', { status: 'failed', expected: '1', did: [call] })];
  const session = { workspace: { dir } } as LearnerSession;
  const graded = createFakeRecord({ tests });
  const grader = { grade: async () => graded };
  const record = await withDiagnostics(graded, session, exercise, { grader });
  return formatTextReport(record, exercise).replace(/\s+/g, ' ');
}

it('quotes a type error in an imported file', async () => {
  expect(await report('drain()')).toContain("Type error on line 1 (etcd/later.ts): Type 'number'");
});

it('points at a timer in an imported file, if the test may have reached it', async () => {
  expect(await report('cancel()')).toContain('Check line 2 (etcd/later.ts): export function later');
  expect(await report('drain()')).not.toContain('Check line');
});
