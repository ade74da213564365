import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { start, type World } from '../world.ts';
import { createWorld, etcdDownError } from './harness.ts';

/**
 * Tests `syncStatus`, with which the kubelet reports its Node's status: what it writes, when it
 * writes, and how it handles errors. `world` is a fake cluster, and `world.machine` is the host
 * state that the kubelet sees. `world.requests()` and `world.writes()` return what was sent since
 * the last call, so calling one without using the result just clears the log.
 */
export function testReporting(): void {
  describe('Reporting', () => {
    testStatusContent();
    testWriteTiming();
    testRejectedRequests();
  });
}

function testStatusContent(): void {
  it('registers, inspects the machine and writes the status (rules 9 and 10)', () => {
    const world = createWorld();
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(world.writes()).toEqual(['create nodes', 'updateStatus nodes']);
    expect(world.machineCallCount, 'The number of calls to machine').toBe(1);
    expect(world.status()).toMatchObject({
      capacity: { cpu: '4', memory: '8Gi' },
      addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
    });
    expect(world.conditions()).toEqual({
      MemoryPressure: 'False',
      DiskPressure: 'False',
      PIDPressure: 'False',
      Ready: 'True',
    });
  });

  it('keeps what others wrote, but drops old addresses (rule 10)', () => {
    const world = createWorld({ registerNode: false }).placeNode({
      metadata: { name: 'n1' },
      status: {
        phase: 'Running',
        addresses: [{ type: 'InternalIP', address: '10.0.0.9' }],
        conditions: [{ type: 'NetworkUnavailable', status: 'False' }],
      },
    });
    world.machine = { ...world.machine, addresses: [] };
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(world.status().phase, 'status.phase').toBe('Running');
    expect(world.status().addresses ?? [], 'The machine has no address now').toEqual([]);
    expect(world.conditions()).toMatchObject({ NetworkUnavailable: 'False', Ready: 'True' });
  });

  it('remembers a pressure between calls (rules 3 and 9)', () => {
    const world = createWorld();
    const healthy = world.machine;
    const lowOnMemory = { ...healthy, available: { 'memory.available': '50Mi' } };
    const underPressure = [0, 10, 20, 309, 310].filter((seconds) => {
      world.waitUntil(seconds);
      world.machine = seconds === 10 ? lowOnMemory : healthy;
      world.heartbeat.syncStatus();
      return world.conditions().MemoryPressure === 'True';
    });
    expect(
      underPressure,
      'The seconds at which MemoryPressure is True; memory is low at second 10',
    ).toEqual([10, 20, 309]);
    const condition = world.status().conditions?.find(({ type }) => type === 'MemoryPressure');
    expect(condition?.lastTransitionTime, 'lastTransitionTime of MemoryPressure').toBe(
      formatTime(start + 310_000),
    );
  });

  it('remembers a pressure even if reporting it failed (rule 9)', () => {
    const world = createWorld({ registerNode: false }).placeNode();
    const healthy = world.machine;
    world.machine = { ...healthy, available: { 'memory.available': '50Mi' } };
    world.readErrors.set('nodes', etcdDownError);
    expect(world.heartbeat.syncStatus(), 'Memory is low, and every read fails').toBe(false);
    world.readErrors.clear();
    world.machine = healthy;
    world.wait(10);
    expect(world.heartbeat.syncStatus(), '10 s later, everything has recovered').toBe(true);
    expect(world.conditions().MemoryPressure, 'The status of MemoryPressure').toBe('True');
  });

  it('reports no pressure when there are no thresholds (rule 9)', () => {
    const world = createWorld({ reservations: {} });
    world.machine = { ...world.machine, available: { 'memory.available': '0' } };
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(world.conditions().MemoryPressure, 'The status of MemoryPressure').toBe('False');
  });
}

/** Calls `syncStatus` at each of these seconds, and returns those at which it wrote the status. */
function getWriteTimes(
  world: World,
  seconds: readonly number[],
  before?: (second: number) => void,
) {
  return seconds.filter((second) => {
    world.waitUntil(second);
    before?.(second);
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    return world.writes().includes('updateStatus nodes');
  });
}

function testWriteTiming(): void {
  it('writes nothing for five minutes if nothing changes (rule 10)', () => {
    const written = getWriteTimes(createWorld(), [0, 10, 299, 300, 310, 600]);
    expect(written, 'The seconds at which the status was written').toEqual([0, 300, 600]);
  });

  it('writes on the first call after a restart, even if nothing changed (rule 10)', () => {
    const before = createWorld();
    before.heartbeat.syncStatus();
    const world = createWorld({ registerNode: false });
    world.placeNode({ metadata: { name: 'n1' }, status: before.status() });
    const written = getWriteTimes(world, [10, 20, 309, 310]);
    expect(written, 'The seconds at which the status was written; restarted at 10').toEqual([
      10, 310,
    ]);
  });

  it('writes a change immediately and restarts the five minutes (rule 10)', () => {
    const world = createWorld();
    const written = getWriteTimes(world, [0, 190, 200, 400, 699, 700], (second) => {
      if (second === 200) world.machine = { ...world.machine, errors: ['no runtime'] };
      if (second === 400) world.machine = { ...world.machine, errors: ['no network'] };
    });
    const message =
      'The seconds at which the status was written; an error at 200, a different one at 400';
    expect(written, message).toEqual([0, 200, 400, 700]);
  });

  it('corrects a status that another client changed (rule 10)', () => {
    const world = createWorld();
    const written = getWriteTimes(world, [0, 10, 20, 30], (second) => {
      if (second !== 20) return;
      const conditions = world
        .status()
        .conditions?.map((each) => (each.type === 'Ready' ? { ...each, status: 'Unknown' } : each));
      const status = { ...world.status(), conditions: conditions ?? [] };
      world.cluster.server.updateStatus('nodes', { metadata: { name: 'n1' }, status });
    });
    expect(written, 'The seconds at which the status was written; changed at 20').toEqual([0, 20]);
    expect(world.conditions().Ready, 'The status of Ready').toBe('True');
  });

  it('corrects addresses that another client changed (rule 10)', () => {
    const world = createWorld();
    const written = getWriteTimes(world, [0, 10, 20], (second) => {
      if (second !== 10) return;
      const addresses = [{ type: 'InternalIP', address: '10.9.9.9' }];
      const status = { ...world.status(), addresses };
      world.cluster.server.updateStatus('nodes', { metadata: { name: 'n1' }, status });
    });
    expect(written, 'The seconds at which the status was written; changed at 10').toEqual([0, 10]);
    expect(world.status().addresses).toEqual([{ type: 'InternalIP', address: '10.0.0.1' }]);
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
    expect(world.writes(), '10 s after five rejected writes').toEqual(['updateStatus nodes']);
  });
}

function testRejectedRequests(): void {
  it("rereads after a conflict and keeps the other client's change (rules 10 and 11)", () => {
    const world = createWorld({ registerNode: false }).placeNode();
    const theirs = { metadata: { name: 'n1' }, status: { phase: 'Theirs' } };
    world.afterRead.set('nodes', () => world.cluster.server.updateStatus('nodes', theirs));
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
    expect(world.writes()).toEqual(['updateStatus nodes, rejected with 409', 'updateStatus nodes']);
    expect(world.status().phase, 'status.phase').toBe('Theirs');
    expect(world.machineCallCount, 'The number of calls to machine').toBe(1);
  });

  it('gives up after five rejected writes (rule 11)', () => {
    const world = createWorld({ registerNode: false }).placeNode();
    world.cluster.fail({ verb: 'updateStatus', resource: 'nodes', error: etcdDownError });
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(false);
    expect(world.requests()).toEqual({
      reads: Array(5).fill('get nodes'),
      writes: Array(5).fill('updateStatus nodes, rejected with 500'),
    });
    world.cluster.heal();
    for (const nth of [1, 2, 3, 4])
      world.cluster.fail({ verb: 'updateStatus', resource: 'nodes', nth, error: etcdDownError });
    expect(world.heartbeat.syncStatus(), 'The fifth attempt succeeds').toBe(true);
  });

  it('gives up after five rejected reads (rule 11)', () => {
    const world = createWorld({ registerNode: false }).placeNode();
    world.readErrors.set('nodes', etcdDownError);
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(false);
    expect(world.requests()).toEqual({ reads: Array(5).fill('get nodes'), writes: [] });
  });

  it('tries five times to read a deleted Node, and never recreates it (rules 8 and 11)', () => {
    const world = createWorld();
    world.heartbeat.syncStatus();
    world.cluster.server.delete('nodes', '', 'n1');
    world.requests();
    for (const call of ['The first call', 'The second call']) {
      expect(world.heartbeat.syncStatus(), call).toBe(false);
      expect(world.requests(), call).toEqual({ reads: Array(5).fill('get nodes'), writes: [] });
    }
  });

  it('sends nothing more if registration fails (rule 9)', () => {
    const world = createWorld();
    world.cluster.fail({ verb: 'create', resource: 'nodes', error: etcdDownError });
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(false);
    expect(world.requests()).toEqual({ reads: [], writes: ['create nodes, rejected with 500'] });
    expect(world.machineCallCount, 'The number of calls to machine').toBe(0);
    world.cluster.heal();
    expect(world.heartbeat.syncStatus(), 'What syncStatus returns').toBe(true);
  });
}
