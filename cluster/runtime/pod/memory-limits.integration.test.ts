import { afterEach, expect, it } from 'vitest';
import { describeBothModes, describeIsolated } from '../testing/isolation-modes.ts';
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

const allocate = (bytes: number) => `x=$(yes | head -c ${bytes})`;
const forkSixteen = (script: string) => `for i in $(seq 16); do (${script}; :) & done`;

describeBothModes((isolated) => {
  it.each([
    ['its own', { resources: limitTo('128Mi') }, {}],
    ["its Pod's", {}, { memoryLimit: 128 * 2 ** 20 }],
  ])('counts the pages that forked processes share once against %s limit', async (_, spec, pod) => {
    host = new TestMachine({ isolated });
    const script = `${allocate(20e6)}; ${forkSixteen('sleep 600')}; echo ready; wait`;
    const uid = host.run({ command: ['sh', '-c', script], ...spec }, {}, pod);
    await expect.poll(() => host.log(uid)).toBe('ready\n');
    // Once this container is killed, the limits have been checked.
    const canary = host.run({ ...stress('50M'), resources: limitTo('30Mi') });
    await host.waitForEvent('ended', `${canary}-0`);
    expect(await measure(`${uid}-0`)).toSatisfy((bytes) => bytes > 20e6 && bytes < 100e6);
  });

  it('kills a container whose leak is spread over many processes', async () => {
    host = new TestMachine({ isolated });
    const script = `${forkSixteen(`${allocate(10e6)}; sleep 600`)}; wait`;
    host.run({ command: ['sh', '-c', script], resources: limitTo('128Mi') });
    expect(await host.waitForEvent('ended')).toMatchObject({ reason: 'OOMKilled' });
  });

  it('counts a command toward the container that it was run in', async () => {
    host = new TestMachine({ isolated });
    const uid = host.run({ image: 'pause', resources: limitTo('30Mi') });
    host.start(uid, { name: 'other', image: 'pause', resources: limitTo('30Mi') }, { id: 'other' });
    await host.waitForEvent('started', 'other');
    const exec = { command: ['sh', '-c', `${allocate(60e6)}; sleep 600; :`] };
    const probe = { exec, timeoutSeconds: 600 };
    host.machine.execute([
      { type: 'probe', probeId: 'p', container: 'other', probeType: 'postStart', probe, ports: [] },
    ]);
    expect(await host.waitForEvent('ended')).toMatchObject({ id: 'other', reason: 'OOMKilled' });
    expect(await measure(`${uid}-0`)).toBeGreaterThan(0);
  });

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

describeIsolated('with isolation', () => {
  it('counts a process that has detached itself from its parent', async () => {
    host = new TestMachine();
    const script = `(setsid sh -c '${allocate(60e6)}; sleep 600; :' &); sleep 600`;
    host.run({ command: ['sh', '-c', script], resources: limitTo('30Mi') });
    expect(await host.waitForEvent('ended')).toMatchObject({ reason: 'OOMKilled' });
  });
});
