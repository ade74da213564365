import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ResultRecord } from '../../grader/index.ts';
import { UsageError } from '../../platform/usage-error.ts';
import { createTestWorkspace } from '../testing/temporary-course.ts';
import { readLastVerdict, saveVerdict } from './verdicts.ts';

const record = (points: number) =>
  ({
    format: 'course/result/v1',
    exercise: 'etcd/mvcc-store',
    points,
    tests: [],
  }) as unknown as ResultRecord;

it('returns the most recently saved verdict', () => {
  const { workspace } = createTestWorkspace();
  expect(readLastVerdict(workspace, 'etcd/mvcc-store')).toBeNull();
  saveVerdict(workspace, record(20));
  saveVerdict(workspace, record(40));
  expect(readLastVerdict(workspace, 'etcd/mvcc-store')).toEqual(record(40));
  expect(readLastVerdict(workspace, 'etcd/watch')).toBeNull();
});

it('returns null for an unreadable verdict', () => {
  const { workspace } = createTestWorkspace();
  saveVerdict(workspace, record(20));
  const path = join(workspace.dir, '.course/verdicts/etcd/mvcc-store.json');
  for (const text of ['{"format": "cou', 'null', '{"format": "course/result/v2"}']) {
    writeFileSync(path, text);
    expect(readLastVerdict(workspace, 'etcd/mvcc-store')).toBeNull();
  }
});

it('does not recreate a workspace that was moved', () => {
  const { workspace } = createTestWorkspace();
  renameSync(workspace.dir, `${workspace.dir} moved`);
  expect(() => saveVerdict(workspace, record(1))).toThrow(UsageError);
});
