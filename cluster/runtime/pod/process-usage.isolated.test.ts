import { spawn } from 'node:child_process';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { hasPrograms } from '../../../test/support/test-images.ts';
import { killTree } from '../shim/send-signal.ts';
import {
  createTreeReader,
  type ProcessUsage,
  readMemoryBytes,
  sumResidentBytes,
} from './process-usage.ts';

const permissions = vi.hoisted(() => ({ mayTrace: true }));
afterEach(() => {
  permissions.mayTrace = true;
});

// Root may trace every process, so the denial has to be simulated.
vi.mock('node:fs', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs')>();
  const readFileSync = (path: string, encoding: BufferEncoding) => {
    if (!permissions.mayTrace && String(path).endsWith('/smaps_rollup')) throw new Error('EACCES');
    return fs.readFileSync(path, encoding);
  };
  return { ...fs, readFileSync };
});

/** Four processes that write to one segment of 100 MB, and to 10 MB each of their own. */
const database = `
import mmap, os, time
segment = mmap.mmap(-1, 100_000_000)
os.fork()
os.fork()
for at in range(0, len(segment), 4096): segment[at] = 1
own = b'x' * 10_000_000
os.write(1, b'.')
time.sleep(600)`;

/** Holds 100 MB, and starts a program with vfork. The child blocks while opening a FIFO. */
const spawner = `
import os
own = b'x' * 100_000_000
os.mkfifo('fifo')
os.write(1, b'.')
os.posix_spawnp('true', ['true'], {}, file_actions=[(os.POSIX_SPAWN_OPEN, 0, 'fifo', os.O_RDONLY, 0)])`;

/** Starts a Python script, and waits until it has printed `dots` and has `count` processes. */
async function start(script: string, count: number, dots: string): Promise<ProcessUsage[]> {
  const child = spawn('python3', ['-c', script], { cwd: createTempDir('usage-') });
  onTestFinished(() => killTree(child.pid!));
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await expect.poll(() => output).toBe(dots);
  await expect.poll(() => createTreeReader()(child.pid!)).toHaveLength(count);
  return createTreeReader()(child.pid!);
}

describe.runIf(process.platform === 'linux' && hasPrograms('python3'))('readMemoryBytes', () => {
  it.each([true, false])('counts a shared segment once (may trace: %s)', async (mayTrace) => {
    permissions.mayTrace = mayTrace;
    const processes = await start(database, 4, '....');
    expect(sumResidentBytes(processes)).toBeGreaterThan(440e6);
    expect(readMemoryBytes(processes)).toSatisfy((bytes) => bytes > 139e6 && bytes < 200e6);
  });

  it("doesn't count a parent's memory again for a child that's about to call exec", async () => {
    const processes = await start(spawner, 2, '.');
    expect(sumResidentBytes(processes)).toBeGreaterThan(200e6);
    expect(readMemoryBytes(processes)).toSatisfy((bytes) => bytes > 100e6 && bytes < 150e6);
  });

  it("doesn't lose the shares of children that weren't listed", async () => {
    const script =
      "import os, time; own = b'x' * 100_000_000; os.fork(); os.write(1, b'.'); time.sleep(600)";
    const [parent] = await start(script, 2, '..');
    expect(readMemoryBytes([parent!])).toBeGreaterThan(100e6);
  });
});
