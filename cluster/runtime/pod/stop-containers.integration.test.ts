import { afterEach, expect, it } from 'vitest';
import { describeBothModes } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

let host: TestMachine;
afterEach(() => host.close());

/** Starts a Pod, and waits until its shell has set the trap. */
async function runWithTrap(trap: string): Promise<string> {
  const script = `trap '${trap}' TERM; echo ready; while :; do sleep 600 & wait; done`;
  const uid = host.run({ command: ['sh', '-c', script] });
  await expect.poll(() => host.log(uid)).toBe('ready\n');
  await host.waitForEvent('started', `${uid}-0`);
  return uid;
}

describeBothModes((isolated) => {
  it('returns once the containers have exited, and hides that from the kubelet', async () => {
    host = new TestMachine({ isolated });
    const uid = await runWithTrap('sleep 0.3; echo saved; exit 0');
    expect(await host.machine.shutDown(600)).toEqual([]);
    expect(await host.log(uid)).toBe('ready\nsaved\n');
    expect(host.machine.takeEvents()).toEqual([]);
    await expect(host.log(host.run({ image: 'pause' }))).rejects.toThrow('not found');
  });

  it('signals all containers at once, and stops waiting when it is aborted', async () => {
    host = new TestMachine({ isolated });
    const uids = [await runWithTrap('echo no'), await runWithTrap('echo no')];
    const controller = new AbortController();
    const left = host.machine.shutDown(600, controller.signal);
    for (const uid of uids) await expect.poll(() => host.log(uid)).toBe('ready\nno\n');
    controller.abort();
    expect(await left).toEqual(['default/web-1/app', 'default/web-2/app']);
  });

  it('names a container that outlasts the grace period', async () => {
    host = new TestMachine({ isolated });
    await runWithTrap(':');
    expect(await host.machine.shutDown(0.2)).toEqual(['default/web-1/app']);
  });
});
