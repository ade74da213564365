import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { start } from '../world.ts';
import {
  compared,
  createWorld,
  describeRequests,
  etcdDownError,
  expectResult,
  getOutcome,
} from './harness.ts';
import { testWriteTiming } from './write-timing.ts';

/**
 * Tests `syncStatus`, with which the kubelet reports its Node's status: what it writes, when it
 * writes, and how it handles errors. `world` is a fake cluster, and `world.machine` is the host
 * state that the kubelet sees. `world.requests()` and `world.writes()` return what was sent since
 * the last call, so calling one without using the result just clears the log.
 */
export function testReporting(): void {
  describe('Reporting', () => {
    testStatusContent();
    testRejectedRequests();
    testWriteTiming();
    testPressures();
  });
}

function testStatusContent(): void {
  it('registers, inspects the machine and writes the status (rules 9 and 10)', () => {
    const world = createWorld();
    expectResult(
      world,
      'syncStatus',
      true,
      "The apiserver is healthy, but the Node doesn't exist until it's registered.",
    );
    const writes = world.writes();
    expect(
      writes,
      `Rule ${writes.includes('create nodes') ? 10 : 9}: This is the first call, and the Node didn't exist. ${compared.writes}`,
    ).toEqual(['create nodes', 'updateStatus nodes']);
    expect(
      world.machineCallCount,
      `Rule 9: syncStatus was called once. ${compared.measurements}`,
    ).toBe(1);
    expect(world.status(), "Rule 10. Compared: the Node's status in the apiserver").toMatchObject({
      capacity: { cpu: '4', memory: '8Gi' },
      addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
    });
    expect(world.conditions(), `The machine is healthy. ${compared.conditions}`).toEqual({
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
    expectResult(world, 'syncStatus', true, 'The apiserver is healthy.');
    expect(
      world.status().phase,
      "Another client had set the phase. Compared: the stored Node's status.phase",
    ).toBe('Running');
    expect(
      world.status().addresses ?? [],
      "The Node had an address, but the machine now has none. Compared: the stored Node's status.addresses",
    ).toEqual([]);
    expect(
      world.conditions(),
      `Another client had set NetworkUnavailable. ${compared.conditions}`,
    ).toMatchObject({ NetworkUnavailable: 'False', Ready: 'True' });
  });
}

/** These come last, because they rely on writing each change and on handling rejected requests. */
function testPressures(): void {
  it('remembers a pressure between calls (rules 3 and 9)', () => {
    const world = createWorld();
    const healthy = world.machine;
    const lowOnMemory = { ...healthy, available: { 'memory.available': '50Mi' } };
    for (const [seconds, note] of [
      [0, 'Available memory is above evictionHard.'],
      [10, 'In the last call, 50Mi of memory is available, and evictionHard is 1Gi.'],
      [
        20,
        'The previous call, 10 s ago, saw MemoryPressure, but this one does not. The memory from observePressures carries over, so it lasts 300 s.',
      ],
      [309, 'MemoryPressure was last seen two calls and 299 s ago, and it lasts 300 s.'],
      [310, 'MemoryPressure was last seen 300 s ago, so it clears now.'],
    ] as const) {
      world.waitUntil(seconds);
      world.machine = seconds === 10 ? lowOnMemory : healthy;
      world.heartbeat.syncStatus();
      expect(
        world.conditions().MemoryPressure === 'True',
        `Rule 9: ${note} Compared: whether the stored Node's MemoryPressure is True`,
      ).toBe([10, 20, 309].includes(seconds));
    }
    const condition = world.status().conditions?.find(({ type }) => type === 'MemoryPressure');
    expect(
      condition?.lastTransitionTime,
      'Rules 10 and 2: MemoryPressure cleared at 310 s. Compared: its lastTransitionTime in the apiserver',
    ).toBe(formatTime(start + 310_000));
  });

  it('remembers a pressure even if reporting it failed (rule 9)', () => {
    const world = createWorld({ registerNode: false }).placeNode();
    const healthy = world.machine;
    world.machine = { ...healthy, available: { 'memory.available': '50Mi' } };
    world.readErrors.set('nodes', etcdDownError);
    expectResult(
      world,
      'syncStatus',
      false,
      'Rule 11: The apiserver rejects every read of the Node.',
    );
    world.readErrors.clear();
    world.machine = healthy;
    world.wait(10);
    expectResult(
      world,
      'syncStatus',
      true,
      'Rule 11: The previous call failed, but the apiserver has recovered.',
    );
    expect(
      world.conditions().MemoryPressure,
      "Memory was low 10 s ago, during a call that couldn't read the Node. Compared: the status of the stored Node's MemoryPressure",
    ).toBe('True');
  });

  it('reports no pressure when there are no thresholds (rule 9)', () => {
    const world = createWorld({ reservations: {} });
    world.machine = { ...world.machine, available: { 'memory.available': '0' } };
    expectResult(world, 'syncStatus', true, 'parts.reservations has no evictionHard.');
    expect(
      world.conditions().MemoryPressure,
      "No memory is available, but there is no evictionHard. Compared: the status of the stored Node's MemoryPressure",
    ).toBe('False');
  });
}

function testRejectedRequests(): void {
  it("rereads after a conflict and keeps the other client's change (rules 10 and 11)", () => {
    const world = createWorld({ registerNode: false }).placeNode();
    const theirs = { metadata: { name: 'n1' }, status: { phase: 'Theirs' } };
    world.afterRead.set('nodes', () => world.cluster.server.updateStatus('nodes', theirs));
    const note = "Another client sets the Node's phase right after your first read.";
    const synced = getOutcome(world, 'syncStatus');
    const requests = world.requests();
    expect(
      synced,
      `Rule 11: ${note} Writes are rejected until you read the Node again. ${describeRequests(requests)} ${compared.syncStatus}`,
    ).toBe(true);
    expect(
      requests.writes,
      `Rule 10: ${note} A write with the resourceVersion that you read is rejected. ${compared.writes}`,
    ).toEqual(['updateStatus nodes, rejected with 409', 'updateStatus nodes']);
    expect(
      world.status().phase,
      `Rules 11 and 10: ${note} Compared: the stored Node's status.phase`,
    ).toBe('Theirs');
    expect(
      world.machineCallCount,
      `Rule 9: One call to syncStatus needed two attempts. ${compared.measurements}`,
    ).toBe(1);
  });

  it('gives up after five rejected writes (rule 11)', () => {
    const world = createWorld({ registerNode: false }).placeNode();
    world.cluster.fail({ verb: 'updateStatus', resource: 'nodes', error: etcdDownError });
    expectResult(world, 'syncStatus', false, 'The apiserver rejects every status write.');
    expect(
      world.requests(),
      `The apiserver rejects every status write, so there are five attempts, each with a read and a write. ${compared.requests}`,
    ).toEqual({
      reads: Array(5).fill('get nodes'),
      writes: Array(5).fill('updateStatus nodes, rejected with 500'),
    });
    world.cluster.heal();
    for (const nth of [1, 2, 3, 4])
      world.cluster.fail({ verb: 'updateStatus', resource: 'nodes', nth, error: etcdDownError });
    expectResult(
      world,
      'syncStatus',
      true,
      'In this call, the apiserver would accept the fifth write, but none before it.',
    );
  });

  it('gives up after five rejected reads (rule 11)', () => {
    const world = createWorld({ registerNode: false }).placeNode();
    world.readErrors.set('nodes', etcdDownError);
    expectResult(world, 'syncStatus', false, 'The apiserver rejects every read of the Node.');
    expect(
      world.requests(),
      `The apiserver rejects every read of the Node, so there are five attempts. ${compared.requests}`,
    ).toEqual({ reads: Array(5).fill('get nodes'), writes: [] });
  });

  it('tries five times to read a deleted Node, and never recreates it (rules 8 and 11)', () => {
    const world = createWorld();
    world.heartbeat.syncStatus();
    world.cluster.server.delete('nodes', '', 'n1');
    world.requests();
    const note = 'The Node was registered and then deleted, so reads fail with NotFound.';
    for (let i = 0; i < 2; i++) {
      expectResult(world, 'syncStatus', false, `Rules 11 and 8: ${note}`);
      expect(
        world.requests(),
        `Rules 11 and 8: ${note} ${compared.requests} in the last call`,
      ).toEqual({ reads: Array(5).fill('get nodes'), writes: [] });
    }
  });

  it('sends nothing more if registration fails (rule 9)', () => {
    const world = createWorld();
    world.cluster.fail({ verb: 'create', resource: 'nodes', error: etcdDownError });
    expectResult(world, 'syncStatus', false, 'The apiserver rejects creating the Node.');
    expect(
      world.requests(),
      `The apiserver rejects creating the Node. ${compared.requests}`,
    ).toEqual({ reads: [], writes: ['create nodes, rejected with 500'] });
    expect(
      world.machineCallCount,
      `The apiserver rejects creating the Node, so syncStatus returns before it measures the machine. ${compared.measurements}`,
    ).toBe(0);
    world.cluster.heal();
    expectResult(
      world,
      'syncStatus',
      true,
      'Registration failed in the first call, but the apiserver has recovered.',
    );
  });
}
