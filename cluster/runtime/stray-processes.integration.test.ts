import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readlinkSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { readOr } from './pod/process-usage.ts';
import { readEnvironment, readStat } from './shim/process-table.ts';
import { sendSignal } from './shim/send-signal.ts';
import { TestMachine } from './testing/test-machine.ts';

/** Leaves a process outside the shell's session and tree, and prints its PID. */
const leaveStray = `(setsid sh -c 'echo \${$}; exec sleep 600 > /dev/null 2>&1' &) | head -n 1`;

let host: TestMachine;
beforeEach(() => {
  host = new TestMachine({ isolated: false });
});
afterEach(() => host.close());

/** A zombie has no command line. */
function isRunning(pid: number): boolean {
  return readOr(() => readFileSync(`/proc/${pid}/cmdline`, 'latin1'), '') !== '';
}

function track(pid: number): number {
  onTestFinished(() => void (isRunning(pid) && sendSignal(pid, 'SIGKILL')));
  return pid;
}

/** Starts a container that leaves a stray process, and returns the PIDs of both. */
async function runWithStray(): Promise<{ uid: string; main: number; stray: number }> {
  const uid = host.run({ command: ['sh', '-c', `echo \${$}; ${leaveStray}; exec sleep 600`] });
  await expect.poll(() => host.log(uid)).toMatch(/^\d+\n\d+\n$/);
  const [main, stray] = (await host.log(uid)).trim().split('\n').map(Number).map(track);
  return { uid, main: main!, stray: stray! };
}

function exec(uid: string, command: string[]) {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: false, stdout: true, stderr: false, tty: false };
  return host.machine.openTerminal({ to: 'exec', at, command, ...streams });
}

async function stopContainer(uid: string): Promise<void> {
  host.machine.execute([{ type: 'stop-container', id: `${uid}-0`, gracePeriodSeconds: 30 }]);
  await host.waitForEvent('ended', `${uid}-0`);
}

describe.runIf(process.platform === 'linux')('without isolation', () => {
  it.each<[string, (uid: string, main: number) => unknown]>([
    ['its container stops', stopContainer],
    ['its Pod is deleted', (uid) => host.machine.execute([{ type: 'remove-pod', uid }])],
    ['the machine closes', () => host.machine.close()],
    ['the shim is killed', (_, main) => process.kill(Number(readStat(main)[1]), 'SIGKILL')],
  ])('a detached process of a container or an exec is killed when %s', async (_, end) => {
    const { uid, main, stray } = await runWithStray();
    const { stdout } = await exec(uid, ['sh', '-c', leaveStray]);
    const pids = [main, stray, track(Number(await text(stdout)))];
    await expect.poll(() => pids.filter(isRunning)).toEqual(pids);
    await end(uid, main);
    await expect.poll(() => pids.filter(isRunning)).toEqual([]);
  });

  it("a container ends even if a detached process has the container's output open", async () => {
    const script = `(setsid sh -c 'echo; exec sleep 600 >&2' &) | head -n 1`;
    host.run({ command: ['sh', '-c', script] });
    expect(await host.waitForEvent('ended')).toMatchObject({ exitCode: 0 });
  });

  it('a running exec ends with its container, even with an empty environment', async () => {
    const { uid } = await runWithStray();
    const { stdout, exitCode } = await exec(uid, ['env', '-i', 'sh', '-c', 'echo; sleep 600']);
    await once(stdout, 'data');
    await stopContainer(uid);
    expect(await exitCode).toBe(137);
  });

  it("other containers' processes survive, and so does the learner's own in the Pod's directory", async () => {
    const { uid, main, stray } = await runWithStray();
    const other = await runWithStray();
    const cwd = readlinkSync(`/proc/${main}/cwd`);
    const env = { PATH: process.env.PATH, HOME: cwd, POD_FILES: cwd };
    const own = track(spawn('sleep', ['600'], { cwd, env, stdio: 'ignore' }).pid!);
    host.start(uid, { name: 'sidecar', command: ['true'] }, { id: 'sidecar' });
    await host.waitForEvent('ended', 'sidecar');
    expect(readEnvironment(stray)).toContain(`POD_FILES=${cwd}`);
    await stopContainer(uid);
    await expect.poll(() => isRunning(stray)).toBe(false);
    expect(isRunning(other.stray)).toBe(true);
    await host.machine.close();
    await expect.poll(() => isRunning(other.stray)).toBe(false);
    expect(isRunning(own)).toBe(true);
  });
});
