import { afterAll, beforeAll, expect, it } from 'vitest';
import { deploy, listPods } from '../support/deployments.ts';
import { LivingWorkspace } from '../support/living-workspace.ts';
import { Writers } from './writers.ts';

/** `SOAK_KILLS=30` takes some minutes. */
const kills = Number(process.env.SOAK_KILLS ?? 4);
const victims = ['daemon', 'core', 'pod', 'core'] as const;

let workspace: LivingWorkspace;
let writers: Writers;
beforeAll(async () => {
  workspace = new LivingWorkspace();
  writers = new Writers(workspace);
  await workspace.up();
});
afterAll(async () => {
  await writers.stop();
  await workspace.remove();
});

const isOf = {
  daemon: /cluster-program/,
  core: /node.*(box\.cjs|fd\/4)/,
  pod: /^\S*node .* (keep|web) /,
};

async function kill(victim: keyof typeof isOf): Promise<void> {
  const find = () => workspace.processes.filter(({ command }) => isOf[victim].test(command));
  // One that was killed in the last round can still be on its way back.
  await expect.poll(find, { timeout: 20_000 }).not.toHaveLength(0);
  const found = find();
  const { pid } = found[Math.floor(Math.random() * found.length)]!;
  await workspace.kill(pid);
  if (victim === 'daemon') await workspace.up();
}

it.skipIf(process.platform !== 'linux')(
  'whatever is killed while clients write, nothing that was acknowledged is lost, and nothing is left over',
  async () => {
    await deploy(workspace.api, 'web', 3);
    for (let round = 0; round < kills; round++) {
      const victim = victims[round % victims.length]!;
      writers.start();
      const before = writers.acknowledged;
      await new Promise((resolve) => setTimeout(resolve, 200 + Math.random() * 1500));
      const started = performance.now();
      await kill(victim);
      await writers.stop();
      expect(await writers.findLosses(), `after the ${victim} was killed`).toEqual([]);
      const took = Math.round(performance.now() - started);
      console.log(
        `${victim} killed after ${writers.acknowledged - before} writes, back after ${took} ms`,
      );
    }
    // Of a Pod that was killed just now, the apiserver has not heard yet: its process is what counts.
    const keepers = () =>
      workspace.processes.filter(({ command }) => /^\S*node .* keep /.test(command));
    await expect.poll(keepers, { timeout: 60_000 }).toHaveLength(3);
    await expect
      .poll(() => listPods(workspace.api), { timeout: 60_000 })
      .toEqual(['ready', 'ready', 'ready']);
    await expect.poll(() => workspace.survivors, { timeout: 10_000 }).toEqual([]);
    expect(workspace.runFolders).toHaveLength(1);
    await workspace.down();
    expect(workspace.survivors).toEqual([]);
    expect(workspace.runFolders).toEqual([]);
  },
  60_000 + kills * 20_000,
);
