import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { LogFolder } from './log-folder.ts';
import { LogWriter } from './log-writer.ts';
import { readLog } from './read-log.ts';

const pod = { namespace: 'shop', name: 'web', uid: 'u1' };
let path: string;
beforeEach(() => {
  path = createTempDir('log-folder-');
});

/** Writes enough output to fill three files. */
async function fill(logs: LogFolder, restartCount = 0): Promise<LogWriter> {
  const options = { maxFileBytes: () => 1000, discard: (file: string) => logs.discard(file) };
  const log = new LogWriter(logs.claimFile(pod, 'app', restartCount), options);
  for (let i = 0; i < 3; i++) {
    const output = new PassThrough();
    output.end(`${i}${'x'.repeat(i < 2 ? 1000 : 10)}\n`);
    await log.capture(output, 'stdout');
  }
  return log;
}

const countFiles = (logs: LogFolder) => logs.list().map(({ files }) => files.length);

it("lists a log's files oldest first, with the kubelet's file names", async () => {
  const logs = new LogFolder(path, true);
  const log = await fill(logs);
  const [listed] = logs.list();
  expect(listed!.name).toBe('shop_web_u1/app/0.log');
  const names = listed!.files.map((file) => file.path.split('/').at(-1)!.replace(/\d/g, '0'));
  expect(names).toEqual([...Array(2).fill('0.log.00000000-000000-000'), '0.log']);
  log.close();
});

it('keeps a discarded file until the collector releases it, even across a restart', async () => {
  const logs = new LogFolder(path, true);
  const log = await fill(logs);
  const [oldest, , current] = logs.list()[0]!.files;
  logs.release(current!.path);
  expect(countFiles(logs), 'the kubelet still needs it').toEqual([3]);
  logs.release(oldest!.path);
  expect(countFiles(logs)).toEqual([2]);
  log.remove();
  expect(countFiles(logs)).toEqual([2]);
  const next = new LogFolder(path, true);
  for (const file of next.list()[0]!.files) next.release(file.path);
  expect(existsSync(join(path, 'shop_web_u1'))).toBe(false);
});

it("doesn't delete a reused log file that was discarded before a restart", async () => {
  (await fill(new LogFolder(path, true))).close();
  const logs = new LogFolder(path, true);
  const log = await fill(logs);
  logs.release(log.path);
  expect(existsSync(log.path)).toBe(true);
  log.close();
});

it("keeps a known Pod's logs across a restart, until they're superseded or it's removed", async () => {
  for (const restartCount of [9, 10]) (await fill(new LogFolder(path, true), restartCount)).close();
  const logs = new LogFolder(path, true, [pod.uid]);
  const collect = () => {
    for (const file of logs.list().flatMap(({ files }) => files)) logs.release(file.path);
    return logs.list().map(({ name }) => name);
  };
  expect(collect()).toHaveLength(2);
  const [newest] = logs.findInherited(pod.uid, 'app');
  expect(newest!.getPath(newest!.fileIndex)).toBe(join(path, 'shop_web_u1/app/10.log'));
  expect(await text(readLog(newest!, { follow: true, timestamps: false }))).toMatch(/^1x+\n2x+\n$/);
  logs.claimFile(pod, 'app', 11);
  expect(collect()).toEqual(['shop_web_u1/app/10.log']);
  logs.forgetPod(pod.uid);
  expect(collect()).toEqual([]);
});

it("deletes discarded files immediately when there's no collector", async () => {
  const logs = new LogFolder(path);
  const log = await fill(logs);
  expect(countFiles(logs)).toEqual([2]);
  log.remove();
  expect(countFiles(logs)).toEqual([]);
});

it('keeps directory names short enough for the longest Pod names', () => {
  const long = { namespace: 'n'.repeat(63), name: 'p'.repeat(253), uid: 'u'.repeat(36) };
  const [folder] = new LogFolder(path)
    .claimFile(long, 'app', 0)
    .slice(path.length + 1)
    .split('/');
  expect(folder!.length).toBeLessThan(256);
});
