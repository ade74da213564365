import { Cgroup } from '../support/cgroup.ts';

/**
 * The cgroup of this worker and of everything that its tests start. It belongs to Vitest's main
 * process, which removes it. This isn't in a setup file, because those run again for each test file.
 */
export const workerCgroup: Cgroup | null = Cgroup.open(process.ppid);
workerCgroup?.enter();
