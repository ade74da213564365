// @module-tag nightly
import { afterAll, beforeAll, expect, it } from 'vitest';
import { deploy, listPodStates } from '../../support/deployments.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';
import { Writers } from './writers.ts';

/** `SOAK_KILLS=30` takes a few minutes. */
const kills = Number(process.env.SOAK_KILLS ?? 4);
const victims = ['daemon', 'core', 'pod', 'core'] as const;

let workspace: LiveWorkspace;
let writers: Writers;
beforeAll(async () => {
  workspace = new LiveWorkspace();
  writers = new Writers(workspace);
  await workspace.up();
});
afterAll(async () => {
  await writers.stop();
  await workspace.remove();
});

const commandPatterns = {
  daemon: /cluster-program/,
  core: /node.*(box\.cjs|fd\/4)/,
  pod: /^\S*node .* (keep|web) /,
};

async function kill(victim: keyof typeof commandPatterns): Promise<void> {
  const find = () =>
    workspace.processes.filter(({ command }) => commandPatterns[victim].test(command));
  // A process killed in the previous round may still be restarting.
  await expect.poll(find).not.toHaveLength(0);
  const candidates = find();
  const { pid } = candidates[Math.floor(Math.random() * candidates.length)]!;
  await workspace.kill(pid);
  if (victim === 'daemon') await workspace.up();
}

it.skipIf(process.platform !== 'linux')(
  'loses no acknowledged write and leaks no process, whichever process is killed during writes',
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
      const elapsedMs = Math.round(performance.now() - started);
      console.log(
        `${victim} killed after ${writers.acknowledged - before} writes, back after ${elapsedMs} ms`,
      );
    }
    // The apiserver doesn't know yet about a Pod that was just killed, so check the processes
    // first.
    const listShims = () =>
      workspace.processes.filter(({ command }) => /^\S*node .* keep /.test(command));
    await expect.poll(listShims, { timeout: 60_000 }).toHaveLength(3);
    await expect
      .poll(() => listPodStates(workspace.api), { timeout: 60_000 })
      .toEqual(['ready', 'ready', 'ready']);
    await expect.poll(() => workspace.leakedPids).toEqual([]);
    expect(workspace.runFolders).toHaveLength(1);
    await workspace.down();
    expect(workspace.leakedPids).toEqual([]);
    expect(workspace.runFolders).toEqual([]);
  },
  300_000 + kills * 20_000,
);
