import { spawn } from 'node:child_process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { hasPrograms } from '../../../test/support/test-images.ts';
import { killTree } from '../shim/send-signal.ts';
import { createTreeReader, readMemoryBytes, sumResidentBytes } from './process-usage.ts';

const permissions = vi.hoisted(() => ({ mayTrace: true }));

// Root may trace every process, so the denial has to be simulated.
vi.mock('node:fs', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs')>();
  const readFileSync: typeof fs.readFileSync = (path, options): never => {
    if (!permissions.mayTrace && String(path).endsWith('/smaps_rollup')) throw new Error('EACCES');
    return fs.readFileSync(path, options) as never;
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

it.runIf(process.platform === 'linux' && hasPrograms('python3')).each([true, false])(
  'counts a shared segment once (may trace the processes: %s)',
  async (mayTrace) => {
    permissions.mayTrace = mayTrace;
    const child = spawn('python3', ['-c', database]);
    onTestFinished(() => killTree(child.pid!));
    let output = '';
    child.stdout.on('data', (chunk) => {
      output += chunk;
    });
    await expect.poll(() => output).toBe('....');
    const processes = createTreeReader()(child.pid!);
    expect(sumResidentBytes(processes)).toBeGreaterThan(440e6);
    expect(readMemoryBytes(processes)).toSatisfy((bytes) => bytes > 139e6 && bytes < 200e6);
  },
);
