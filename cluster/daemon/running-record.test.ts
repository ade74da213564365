import { chownSync, mkdirSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { findRunningRecord } from './find-running-record.ts';
import { getControlSocketPath, type RunningRecord, writeRunningRecord } from './running-record.ts';

const isRoot = process.getuid?.() === 0;
if (!isRoot) reportSkipped('only root can give a folder to another user');

let root: string;
let folder: ClusterFolder;
let record: RunningRecord;
let listener: Server;
beforeEach(async () => {
  root = createTempDir('record-');
  folder = new ClusterFolder(root);
  mkdirSync(folder.path, { recursive: true });
  const runFolder = join(root, 'course-run');
  mkdirSync(runFolder);
  record = { pid: process.pid, course: '0.1.0', apiserver: 1, etcd: [], runFolder };
  listener = createServer();
  await new Promise<void>((resolve) => listener.listen(getControlSocketPath(record), resolve));
  writeRunningRecord(folder, record);
});
afterEach(() => {
  listener.close();
});

it('finds a cluster that is listening on its socket', async () => {
  expect(await findRunningRecord(folder)).toEqual(record);
});

it.runIf(isRoot)('ignores a socket in a directory owned by another user', async () => {
  chownSync(record.runFolder, 61_234, 61_234);
  expect(await findRunningRecord(folder)).toBeUndefined();
});
