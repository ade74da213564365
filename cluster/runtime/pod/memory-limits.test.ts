import { afterEach, expect, it } from 'vitest';
import { describeBothModes } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

let host: TestMachine;
afterEach(() => host.close());

const stress = (bytes: string) => ({ image: 'polinux/stress', args: ['--vm-bytes', bytes] });
const limitTo = (memory: string) => ({ limits: { memory } });
const measure = async (id: string) => (await host.machine.usage()).get(id)?.memoryBytes ?? 0;

function resize(id: string, memory: string) {
  host.machine.execute([{ type: 'resize-container', id, resources: limitTo(memory) }]);
  return host.waitForEvent('resized', id);
}

describeBothModes((isolated) => {
  it('enforces the limit that a running container was resized to', async () => {
    host = new TestMachine({ isolated });
    // SIGTERM makes the shell allocate 60 MB.
    const script = `trap 'x=$(head -c 60000000 /dev/zero | tr "\\0" x)' TERM; echo ready; while :; do sleep 1; done`;
    const uid = host.run({ command: ['sh', '-c', script], resources: limitTo('1Gi') });
    const id = `${uid}-0`;
    await expect.poll(() => host.log(uid)).toBe('ready\n');
    expect(await resize(id, '30Mi')).not.toHaveProperty('error');
    host.machine.execute([{ type: 'stop-container', id, gracePeriodSeconds: 120 }]);
    expect(await host.waitForEvent('ended', id)).toMatchObject({ reason: 'OOMKilled' });
  });

  it("doesn't lower a limit below the current usage", async () => {
    host = new TestMachine({ isolated });
    const id = `${host.run(stress('50M'))}-0`;
    await expect.poll(() => measure(id)).toBeGreaterThan(50e6);
    expect((await resize(id, '20M')).error).toContain('(20000000) below current usage');
  });

  it("kills the largest container when together they exceed the Pod's limit", async () => {
    host = new TestMachine({ isolated });
    const uid = host.run(stress('200M'), {}, { memoryLimit: 300e6 });
    await expect.poll(() => measure(`${uid}-0`)).toBeGreaterThan(200e6);
    host.start(uid, { name: 'small', ...stress('100M') }, { id: 'small' });
    expect(await host.waitForEvent('ended')).toMatchObject({ id: `${uid}-0`, reason: 'OOMKilled' });
    await expect.poll(() => measure('small')).toBeGreaterThan(100e6);
  });
});
