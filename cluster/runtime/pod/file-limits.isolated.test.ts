import { freemem } from 'node:os';
import { afterEach, expect, it, vi } from 'vitest';
import { describeBothModes, describeIsolated } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

vi.mock('node:os', async (importOriginal) => {
  const os = await importOriginal<typeof import('node:os')>();
  return { ...os, freemem: vi.fn(() => 2 ** 33) };
});

let host: TestMachine;
afterEach(async () => {
  vi.mocked(freemem).mockReset();
  await host.close();
});

function run(script: string): string {
  host = new TestMachine({ isolated: true });
  return host.run({ command: ['sh', '-c', script] }, { shared: { '/scratch': 'scratch' } });
}

describeBothModes((isolated) => {
  function fill(script: string, volume: { isInMemory: boolean; sizeLimit?: string }): string {
    host = new TestMachine({ isolated });
    const config = { emptyDirs: [{ name: 'scratch', ...volume }] };
    return host.run({ command: ['sh', '-c', script] }, { shared: { '/s': 'scratch' } }, config);
  }

  it.each([false, true])('evicts a Pod above a sizeLimit (in memory: %s)', async (isInMemory) => {
    fill('head -c 2097152 /dev/zero > s/a; sleep 600', { isInMemory, sizeLimit: '1Mi' });
    expect((await host.waitForEvent('evicted')).eviction.message).toBe(
      'Usage of EmptyDir volume "scratch" exceeds the limit "1Mi". ',
    );
  });

  it('evicts a Pod with over 512 MiB in an emptyDir on disk, even if it exits with 0', async () => {
    fill('head -c 540000000 /dev/zero > s/a', { isInMemory: false, sizeLimit: '1Gi' });
    expect((await host.waitForEvent('evicted')).eviction.message).toContain('containers 512Mi');
  });
});

describeIsolated('files in memory', () => {
  it('evicts a Pod whose files exceed the limit together, even if it fails first', async () => {
    const uid = run('head -c 300M /dev/zero > /tmp/a && head -c 300M /dev/zero > /scratch/b');
    await host.waitForEvent('ended');
    expect(host.events.find(({ type }) => type === 'evicted')).toMatchObject({
      uid,
      eviction: { message: expect.stringContaining('total limit of containers 512Mi') },
    });
  });

  it('limits every tmpfs that a container can write to', async () => {
    const uid = run("df -Pm / /tmp /scratch /dev /dev/shm | awk 'NR > 1 { print $2 }'");
    await host.waitForEvent('ended');
    expect(await host.log(uid)).toBe('528\n528\n528\n64\n64\n');
  });

  it('evicts a Pod whose files grow while the computer is low on memory', async () => {
    vi.mocked(freemem).mockReturnValue(2 ** 28);
    const uid = run('head -c 120M /dev/zero > /a; sleep 600');
    expect((await host.waitForEvent('evicted')).eviction.message).toBe(
      'The node was low on resource: memory. Threshold quantity: 500Mi, available: 262144Ki. ',
    );
    // The kubelet responds while the Pod is still going down.
    host.machine.execute([{ type: 'stop-container', id: `${uid}-0`, gracePeriodSeconds: 30 }]);
    expect(await host.waitForEvent('ended')).toMatchObject({ exitCode: 137 });
  });
});
