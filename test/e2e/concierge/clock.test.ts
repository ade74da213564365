// A correct controller must pass however little of the processor it gets, and however late it starts.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { FairClock } from '../../../cluster/goals/concierge/clock.ts';
import { runTrials } from '../../../cluster/goals/concierge/run-trials.ts';
import { trials } from '../../../cluster/goals/concierge/trials.ts';
import { findCluster, getThrowawayCluster } from '../../../cluster/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { writeController } from './project.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-clock-'));
const workspace = join(folder, 'my-cluster');
const throwaway = await getThrowawayCluster(workspace);
/** Longer than a controller may take to change something. */
const delaySeconds = 12;

beforeAll(() => {
  course(folder, ['init']);
  expect(course(workspace, ['cluster', 'goal', 'concierge', '--no-wait']).code).toBe(0);
});
afterAll(async () => {
  await throwaway.remove();
  rmSync(folder, { recursive: true, force: true });
});

/** Returns a project whose controller runs this code once, after a write has ended its startup. */
function writeDelayedController(code: string): string {
  const start = 'async function reconcile(key: Key): Promise<void> {';
  const delayed = `import { spawnSync } from 'node:child_process';
    import { writeFileSync } from 'node:fs';
    let isFirst = true;
    ${start} if (isFirst && key.metadata.finalizers) { isFirst = false; ${code} }`;
  return writeController(createTempDir('course-clock-'), [[start, delayed]]);
}

/** Returns the first trial's failure. */
async function judge(dir: string): Promise<string | undefined> {
  const options = { kubeconfig: throwaway.kubeconfig, dir, signal: new AbortController().signal };
  return (await runTrials(trials.slice(0, 1), options)).failure?.text;
}

function runInShell(script: string): string {
  return `spawnSync('sh', ['-c', ${JSON.stringify(script)}]);`;
}

it('waits for a compiler, even after a request', nightly, async () => {
  const dir = writeController(createTempDir('course-clock-'));
  const probe = `import * as k8s from '@kubernetes/client-node';
    const config = new k8s.KubeConfig();
    config.loadFromFile(process.env.KUBECONFIG);
    await config.makeApiClient(k8s.CustomObjectsApi).listNamespacedCustomObject(
      { group: 'concierge.example', version: 'v1', plural: 'keys', namespace: 'shop' });
    process.exit();`;
  writeFileSync(join(dir, 'probe.js'), probe);
  const script = `#!/bin/sh -e\nnode probe.js\nsleep ${delaySeconds}\nexec node controller.ts\n`;
  writeFileSync(join(dir, 'run'), script);
  expect(await judge(dir)).toBeUndefined();
});

it('passes a controller whose cluster is paused', nightly, async () => {
  const dir = writeDelayedController(`writeFileSync('waiting', ''); ${runInShell('sleep 1')}`);
  const { pid } = (await findCluster(throwaway.root))!;
  const failure = judge(dir);
  while (!existsSync(join(dir, 'waiting'))) await setTimeout(10);
  process.kill(pid, 'SIGSTOP');
  await setTimeout(delaySeconds * 1000);
  process.kill(pid, 'SIGCONT');
  expect(await failure).toBeUndefined();
});

it('ends a controller that uses up its CPU time while the clock stands still', async () => {
  const now = vi.spyOn(FairClock.prototype, 'now').mockImplementation(function (this: FairClock) {
    this.cpuMs += 1000;
    return 0;
  });
  onTestFinished(() => now.mockRestore());
  const dir = writeDelayedController('await new Promise(() => {});');
  expect(await judge(dir)).toContain('used 60 seconds of CPU time');
});

describe.runIf(process.platform === 'linux')('on Linux', () => {
  it('passes a controller that is paused', async () => {
    const pause = `kill -STOP $PPID; sleep ${delaySeconds}; kill -CONT $PPID`;
    expect(await judge(writeDelayedController(runInShell(pause)))).toBeUndefined();
  });

  it('passes a controller whose short-lived children are short of CPU', nightly, async () => {
    // As cpulimit does, this keeps each child stopped for most of its life.
    const throttled = 'sleep 0.05 & kill -STOP $!; sleep 0.5; kill -CONT $!; wait';
    const loop = `for i in $(seq ${delaySeconds * 2}); do ${throttled}; done`;
    expect(await judge(writeDelayedController(runInShell(loop)))).toBeUndefined();
  });

  it('reports a controller that only runs one short command after another', nightly, async () => {
    const dir = writeDelayedController(runInShell('while sleep 0.05; do :; done'));
    expect(await judge(dir)).toContain('changed nothing for 10 seconds');
  });
});
