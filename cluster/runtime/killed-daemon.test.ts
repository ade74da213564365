import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, it } from 'vitest';
// For a fresh build.
import '../../grader/bundle/built-file.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { listDescendants } from '../../grader/sandbox/process-tree.ts';
import { inBothWorlds } from './testing/both-worlds.ts';

/** In the course, which the program looks for, but not in its package, which another test may be listing. */
const daemon = join(courseRoot, 'tmp', `doomed-daemon-${process.pid}.mjs`);
beforeAll(() =>
  build({
    entryPoints: [join(import.meta.dirname, 'testing', 'doomed-daemon.ts')],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile: daemon,
    logLevel: 'warning',
    alias: { 'course/kit': join(courseRoot, 'exercises', 'kit', 'index.ts') },
  }),
);
afterAll(() => rmSync(daemon));

inBothWorlds((walls) => {
  it.skipIf(process.platform !== 'linux')('a daemon that is killed leaves no process', async () => {
    const child = spawn(process.execPath, [daemon, String(walls)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const [folder] = await once(child.stdout, 'data');
    const processes = listDescendants(child.pid!);
    expect(processes.length).toBeGreaterThan(3);
    child.kill('SIGKILL');
    const left = () => processes.filter((pid) => existsSync(`/proc/${pid}`));
    await expect.poll(left).toEqual([]);
    rmSync(String(folder).trim(), { recursive: true });
  });
});
