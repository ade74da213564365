import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import type { World } from '../world.ts';
import { createWorld, etcdDownError } from './harness.ts';

/** Calls `syncStatus` at each of the seconds in `calls`. Only those in `writes` may write. */
function expectWriteTimes(
  world: World,
  { calls, writes }: { calls: readonly number[]; writes: readonly number[] },
  note: string,
  before?: (second: number) => void,
): void {
  const written: number[] = [];
  for (const second of calls) {
    world.waitUntil(second);
    before?.(second);
    expect(
      world.heartbeat.syncStatus(),
      'Rule 11: The apiserver is healthy. A call succeeds whether or not it has anything to write.',
    ).toBe(true);
    if (world.writes().includes('updateStatus nodes')) written.push(second);
    const untilNow = (seconds: readonly number[]) => seconds.filter((each) => each <= second);
    expect(
      written,
      `${note} syncStatus was called at ${untilNow(calls).join(', ')} s, and statusReportMs is 300 s. Compared: the seconds at which your code wrote the status`,
    ).toEqual(untilNow(writes));
  }
}

/** Tests when `syncStatus` writes the status. */
export function testWriteTiming(): void {
  it('writes nothing for five minutes if nothing changes (rule 10)', () => {
    const times = { calls: [0, 10, 299, 300, 310, 600], writes: [0, 300, 600] };
    const note = 'Nothing changes.';
    expectWriteTimes(createWorld(), times, note);
  });

  it('writes on the first call after a restart, even if nothing changed (rule 10)', () => {
    const before = createWorld();
    before.heartbeat.syncStatus();
    const world = createWorld({ registerNode: false });
    world.placeNode({ metadata: { name: 'n1' }, status: before.status() });
    const times = { calls: [10, 20, 309, 310], writes: [10, 310] };
    const note = "The kubelet restarts at 10 s, and the Node's status is already correct.";
    expectWriteTimes(world, times, note);
  });

  it('writes a change immediately and restarts the five minutes (rule 10)', () => {
    const world = createWorld();
    const times = { calls: [0, 190, 200, 400, 699, 700], writes: [0, 200, 400, 700] };
    const note = "The machine's errors change at 200 s and 400 s.";
    expectWriteTimes(world, times, note, (second) => {
      if (second === 200) world.machine = { ...world.machine, errors: ['no runtime'] };
      if (second === 400) world.machine = { ...world.machine, errors: ['no network'] };
    });
  });

  it('corrects a status that another client changed (rule 10)', () => {
    const world = createWorld();
    const times = { calls: [0, 10, 20, 30], writes: [0, 20] };
    const note = 'Another client sets Ready to Unknown at 20 s.';
    expectWriteTimes(world, times, note, (second) => {
      if (second !== 20) return;
      const conditions = world
        .status()
        .conditions?.map((each) => (each.type === 'Ready' ? { ...each, status: 'Unknown' } : each));
      const status = { ...world.status(), conditions: conditions ?? [] };
      world.cluster.server.updateStatus('nodes', { metadata: { name: 'n1' }, status });
    });
    expect(world.conditions().Ready, `${note} Compared: the stored status of Ready`).toBe('True');
  });

  it('corrects addresses that another client changed (rule 10)', () => {
    const world = createWorld();
    const times = { calls: [0, 10, 20], writes: [0, 10] };
    const note = "Another client changes the Node's addresses at 10 s.";
    expectWriteTimes(world, times, note, (second) => {
      if (second !== 10) return;
      const addresses = [{ type: 'InternalIP', address: '10.9.9.9' }];
      const status = { ...world.status(), addresses };
      world.cluster.server.updateStatus('nodes', { metadata: { name: 'n1' }, status });
    });
    expect(world.status().addresses, `${note} Compared: the stored addresses`).toEqual([
      { type: 'InternalIP', address: '10.0.0.1' },
    ]);
  });

  it("doesn't count a rejected write as the last write (rule 10)", () => {
    const world = createWorld({ registerNode: false }).placeNode();
    world.heartbeat.syncStatus();
    world.wait(300);
    world.cluster.fail({ verb: 'updateStatus', resource: 'nodes', error: etcdDownError });
    world.heartbeat.syncStatus();
    world.cluster.heal();
    world.writes();
    world.wait(10);
    world.heartbeat.syncStatus();
    attachCalls(() => [
      'at 0 s: syncStatus()',
      'at 300 s: syncStatus(), while updateStatus throws ApiError: etcd is down',
      'at 310 s: syncStatus(), with the apiserver working again',
    ]);
    expect(
      world.writes(),
      'The apiserver rejected status writes during the call at 300 s. At 310 s, the last successful write is still the one at 0 s, and statusReportMs is 300 s. Compared: the write requests of the call at 310 s',
    ).toEqual(['updateStatus nodes']);
  });
}
