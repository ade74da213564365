import { type ChildProcess, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll } from 'vitest';
import type { CourseContents } from '../create-workspace.ts';
import { nobodyUid } from './unprivileged-user.ts';

/** The task for a worker process (see worker.ts). */
export interface WorkerTask {
  readonly action: 'create' | 'grade' | 'edit, reset, undo' | 'find';
  readonly dir: string;
  readonly contents: CourseContents;
  readonly iterations?: number;
  /**
   * Kills the worker as soon as it reports this iteration, by which time it's in the middle of a
   * later one.
   */
  readonly killAfterIteration?: number;
  /** Runs the worker without root privileges. */
  readonly asNobody?: boolean;
}

let bundle = '';

/** Bundles the worker once per test file, because `nobody` may be unable to read the clone. */
export function prepareWorker(): void {
  beforeAll(() => {
    const dir = realpathSync(mkdtempSync(join(tmpdir(), 'course-worker-')));
    chmodSync(dir, 0o755);
    bundle = join(dir, 'worker.cjs');
    // Saving a version needs the course's version.
    mkdirSync(join(dir, 'lessons'));
    writeFileSync(join(dir, 'package.json'), '{ "version": "1.0.0" }');
    buildSync({
      entryPoints: [join(import.meta.dirname, 'worker.ts')],
      outfile: bundle,
      bundle: true,
      platform: 'node',
      format: 'cjs',
      target: 'node26',
      define: { 'import.meta.url': JSON.stringify(pathToFileURL(bundle).href) },
      // Reachable through the layers' indexes, but unused here and impossible to bundle.
      external: ['@stryker-mutator/instrumenter', '@dodona/dolos-lib', 'esbuild'],
      logLevel: 'error',
    });
  });
  afterAll(() => rmSync(join(bundle, '..'), { recursive: true }));
}

/**
 * Runs a worker until it exits or is killed. Returns its output, which lists the completed
 * iterations.
 */
export function runWorker(task: WorkerTask): Promise<string> {
  const child = spawnWorker(task);
  let output = '';
  child.stdout?.on('data', (data) => {
    output += data;
    if (task.killAfterIteration && output.includes(`${task.killAfterIteration}\n`))
      child.kill('SIGKILL');
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code, signal) =>
      code === 0 || signal === 'SIGKILL'
        ? resolve(output)
        : reject(new Error(`the worker exited with code ${code}`)),
    );
  });
}

function spawnWorker({
  action,
  dir,
  contents,
  iterations = 1,
  asNobody,
}: WorkerTask): ChildProcess {
  const args = [bundle, action, dir, JSON.stringify(contents), String(iterations)];
  const user = asNobody && nobodyUid !== undefined ? { uid: nobodyUid, gid: nobodyUid } : {};
  return spawn(process.execPath, args, { env: {}, stdio: ['ignore', 'pipe', 'inherit'], ...user });
}
