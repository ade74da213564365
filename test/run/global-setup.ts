import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cgroup } from '../support/cgroup.ts';

/**
 * Gives the run one temporary directory. When the run ends, this kills every process that the tests
 * left running and removes the directory, so even a failed test leaves nothing behind.
 */
export default function setup(): void {
  // The name is short because the path of a Unix socket can't exceed about 100 bytes.
  const dir = mkdtempSync(join(tmpdir(), 't-'));
  // Some tests run a command as another user.
  chmodSync(dir, 0o755);
  process.env.COURSE_TEST_RUN_DIR = dir;
  // Without this, every command that gets a new home directory would compile the course again.
  const compileCache = join(dir, 'compile-cache');
  mkdirSync(compileCache);
  chmodSync(compileCache, 0o1777);
  process.env.NODE_COMPILE_CACHE = compileCache;
  // A teardown function would be too early, because Vitest calls it before its workers have exited.
  process.once('exit', () => {
    for (const cgroup of Cgroup.listAllOf(process.pid)) killLeftovers(cgroup);
    rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
  });
}

function killLeftovers(cgroup: Cgroup): void {
  cgroup.waitUntilEmpty();
  const pids = cgroup.listPids();
  if (pids.length > 0) {
    console.error('The tests left these processes running, so they are being killed:');
    spawnSync('ps', ['-o', 'pid,args', '-p', pids.join()], { stdio: ['ignore', 2, 2] });
  }
  cgroup.close();
}
