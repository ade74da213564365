import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, it } from 'vitest';
// Imported so that the build is up to date.
import '../../grader/bundle/built-file.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { listDescendants } from '../../grader/sandbox/process-tree.ts';
import { describeBothModes } from './testing/isolation-modes.ts';

/**
 * This has to be inside the course root, which the daemon searches for, but outside the packaged
 * files, which another test may be listing.
 */
const daemon = join(courseRoot, 'tmp', `doomed-daemon-${process.pid}.mjs`);
beforeAll(() =>
  build({
    entryPoints: [join(import.meta.dirname, 'testing', 'doomed-daemon.ts')],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile: daemon,
    logLevel: 'warning',
    alias: { 'course/kit': join(courseRoot, 'libraries', 'kit', 'index.ts') },
  }),
);
afterAll(() => rmSync(daemon));

describeBothModes((isolated) => {
  it.skipIf(process.platform !== 'linux')(
    "leaves no processes behind when the daemon's process group is killed",
    async () => {
      const child = spawn(process.execPath, [daemon, String(isolated)], {
        stdio: ['ignore', 'pipe', 'inherit'],
        detached: true,
      });
      const { folder, stray } = JSON.parse((await once(child.stdout, 'data'))[0]);
      // In an isolated Pod, that process is still a descendant, and has another PID on the host.
      const processes = [...listDescendants(child.pid!), ...(isolated ? [] : [stray])];
      expect(processes.length).toBeGreaterThan(3);
      expect(stray).toBeGreaterThan(1);
      process.kill(-child.pid!, 'SIGKILL');
      const survivors = () => processes.filter((pid) => existsSync(`/proc/${pid}`));
      await expect.poll(survivors).toEqual([]);
      rmSync(folder, { recursive: true });
    },
  );
});
