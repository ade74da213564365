import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { loadReferences } from '../../client/load-references.ts';
import { ClusterFolder } from '../../daemon/cluster-folder.ts';
import { collectLogs } from '../../kubernetes/components/log-collector/collect-logs.ts';
import type { CollectLogsRequest } from '../../kubernetes/components/log-collector/request.ts';
import { LogFolder } from '../../runtime/log/log-folder.ts';
import { LogWriter } from '../../runtime/log/log-writer.ts';
import { Collector } from './collector.ts';
import { LineReader } from './line-reader.ts';

const owner = { namespace: 'default', pod: 'web', uid: 'u1', container: 'app' };
const references = await loadReferences();

let root: string;
let logs: LogFolder;
let log: LogWriter;
let collector: Collector;
/** Runs while the collector is waiting for the core's response. */
let duringRequest: () => Promise<void> | void;
beforeEach(() => {
  root = createTempDir('collector-');
  logs = new LogFolder(join(root, 'pods'), true);
  log = openLog(0);
  collector = openCollector();
  duringRequest = () => {};
});
afterEach(() => {
  log.close();
  collector.close();
});

function openLog(restartCount: number): LogWriter {
  const pod = { namespace: 'default', name: 'web', uid: 'u1' };
  return new LogWriter(logs.claimFile(pod, 'app', restartCount), {
    maxFileBytes: () => 1000,
    discard: (path) => logs.discard(path),
  });
}

function openCollector(): Collector {
  const callCore = async (request: CollectLogsRequest) => {
    await duringRequest();
    return collectLogs(references['addons/log-collector'], request, () => owner);
  };
  const folder = join(new ClusterFolder(root).addons, 'log-collector');
  return new Collector({
    callCore,
    logs: new Map([['node-1', logs]]),
    folder,
    partialLineTimeoutMs: 0,
  });
}

async function print(text: string): Promise<void> {
  const output = new PassThrough();
  output.end(text);
  await log.capture(output, 'stdout');
}

const readCollected = () => Array.from(new LineReader(root, {}).read(), ({ text }) => text);

it('collects every line exactly once when files are rotated during a request', async () => {
  let printed = 0;
  const printSome = async () => {
    if (printed < 200) {
      for (let i = 0; i < 10; i++) await print(`line ${printed++}\n`);
    }
  };
  duringRequest = printSome;
  await printSome();
  while (printed < 200) await collector.collect();
  await collector.collect();
  expect(readCollected()).toEqual(Array.from({ length: 200 }, (_, i) => `line ${i}`));
  expect(logs.list()[0]!.files, 'fully read files are deleted').toHaveLength(2);
});

it("delays lines but loses none when the learner's code throws", async () => {
  await print('one\n');
  duringRequest = () => {
    throw new Error('a mistake of the learner');
  };
  await expect(collector.collect()).rejects.toThrow('a mistake');
  duringRequest = () => {};
  collector.close();
  collector = openCollector();
  await collector.collect();
  await collector.collect();
  expect(readCollected()).toEqual(['one']);
});

it('loses no lines when a power failure corrupts the checkpoint file', async () => {
  await print('one\n');
  await collector.collect();
  collector.close();
  const folder = join(new ClusterFolder(root).addons, 'log-collector');
  writeFileSync(join(folder, 'checkpoints.json'), '\0\0');
  await print('two\n');
  collector = openCollector();
  await collector.collect();
  expect(readCollected()).toEqual(['one', 'one', 'two']);
});

it("collects a container's last line without a trailing newline, even after its Pod is deleted", async () => {
  await print('one\nthe end');
  log.remove();
  await new Promise((resolve) => setTimeout(resolve, 5));
  await collector.collect();
  await collector.collect();
  expect(readCollected()).toEqual(['one', 'the end']);
  expect(logs.list()).toEqual([]);
});

it('warns about a file that was deleted before it was read', async () => {
  await print('one\n');
  await collector.collect();
  rmSync(log.path);
  // A new file with the same inode, written in the same millisecond, would pass for the old one.
  const deleted = log;
  log = openLog(0);
  deleted.close();
  await print('two\n');
  await collector.collect();
  expect(readCollected()).toEqual([
    'one',
    'two',
    'One file was deleted before the collector read it. Some lines may be missing.',
  ]);
});
