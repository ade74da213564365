// Records each test file's CPU time for the reporter, including its imports, sandboxes and daemons.
import { afterAll, TestRunner } from 'vitest';
import { workerCgroup } from './worker-cgroup.ts';

declare module 'vitest' {
  interface TaskMeta {
    /** Only set on a file, and only where we may create a cgroup. */
    cpuSeconds?: number;
  }
}

if (workerCgroup) {
  const cgroup = workerCgroup;
  const { meta } = TestRunner.getCurrentSuite().file;
  const before = cgroup.cpuSeconds();
  afterAll(() => {
    meta.cpuSeconds = cgroup.cpuSeconds() - before;
  });
}
