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
    'leaves no processes behind when the daemon is killed',
    async () => {
      const child = spawn(process.execPath, [daemon, String(isolated)], {
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      const [folder] = await once(child.stdout, 'data');
      const processes = listDescendants(child.pid!);
      expect(processes.length).toBeGreaterThan(3);
      child.kill('SIGKILL');
      const survivors = () => processes.filter((pid) => existsSync(`/proc/${pid}`));
      await expect.poll(survivors).toEqual([]);
      rmSync(String(folder).trim(), { recursive: true });
    },
  );
});
