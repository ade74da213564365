import { afterAll, beforeAll, expect, it } from 'vitest';
import { LivingWorkspace } from '../support/living-workspace.ts';
import { type Workplace, WorkScript } from './work-script.ts';

/** `SOAK_MINUTES=10` works for so long. */
const minutes = Number(process.env.SOAK_MINUTES ?? 0.3);

let workspace: LivingWorkspace;
beforeAll(async () => {
  workspace = new LivingWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

/** The containers of a cluster that runs are processes of this computer. */
function workOn({ api }: LivingWorkspace): Workplace {
  return {
    nodes: ['node-1', 'node-2'],
    api,
    get containers() {
      const webs = workspace.processes.filter(({ command }) => /^\S*node .* web /.test(command));
      return webs.map(({ pid }) => String(pid));
    },
    kill: (pid) => process.kill(Number(pid), 'SIGKILL'),
  };
}

it.skipIf(process.platform !== 'linux')(
  'after minutes of creating, scaling, rolling out, killing and draining, everything is as it was asked for',
  async () => {
    const script = new WorkScript(workOn(workspace), Date.now());
    for (const end = Date.now() + minutes * 60_000; Date.now() < end; ) {
      await script.work();
      await new Promise((resolve) => setTimeout(resolve, Math.random() * 2000));
    }
    await script.rest();
    await expect
      .poll(() => script.findDifferences(), { timeout: 90_000, interval: 1000 })
      .toEqual([]);
    console.log(script.told);
  },
  150_000 + minutes * 60_000,
);
