// @module-tag nightly
import { afterAll, beforeAll, expect, it } from 'vitest';
import { LiveWorkspace } from '../../support/live-workspace.ts';
import { RandomWorkload, type WorkloadTarget } from './random-workload.ts';

/** How long to run the workload, for example `SOAK_MINUTES=10`. */
const minutes = Number(process.env.SOAK_MINUTES ?? 0.3);

let workspace: LiveWorkspace;
beforeAll(async () => {
  workspace = new LiveWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

/** Adapts a live cluster. Its containers are local processes, identified by PID. */
function createTarget({ api }: LiveWorkspace): WorkloadTarget {
  return {
    nodes: ['node-1', 'node-2'],
    api,
    get containers() {
      const webProcesses = workspace.processes.filter(({ command }) =>
        /^\S*node .* web /.test(command),
      );
      return webProcesses.map(({ pid }) => String(pid));
    },
    kill: (pid) => process.kill(Number(pid), 'SIGKILL'),
  };
}

it.skipIf(process.platform !== 'linux')(
  'converges to the desired state after minutes of creating, scaling, rolling out, killing and draining',
  async () => {
    const workload = new RandomWorkload(createTarget(workspace), Date.now());
    for (const deadline = Date.now() + minutes * 60_000; Date.now() < deadline;) {
      await workload.step();
      await new Promise((resolve) => setTimeout(resolve, Math.random() * 2000));
    }
    await workload.uncordonAll();
    await expect
      .poll(() => workload.findDifferences(), { timeout: 90_000, interval: 1000 })
      .toEqual([]);
    console.log(workload.summary);
  },
  300_000 + minutes * 60_000,
);
