import { apiResources, conflict, formatMicroTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { advise } from '#suite';
import { start, type World } from '../world.ts';
import {
  compared,
  createWorld,
  describeRequests,
  etcdDownError,
  expectResult,
  getOutcome,
} from './harness.ts';
import { adviseOnRejectedReads, adviseOnRejectedUpdates } from './lease-advice.ts';

/**
 * Tests `renewLease`, the kubelet's heartbeat: it creates or updates the node's Lease and returns
 * whether that succeeded. `world` is a fake cluster. `world.requests()` and `world.writes()` return
 * what was sent since the last call, so calling one without using the result just clears the log.
 */
export function testLease(): void {
  describe('The Lease', () => {
    testRenewal();
    testRejectedRequests();
  });
}

const metadata = { namespace: 'kube-node-lease', name: 'n1' };
const getRenewTime = (world: World) => world.lease().spec?.renewTime;

function testRenewal(): void {
  it('creates the Lease if there is none (rule 12)', () => {
    const world = createWorld().placeNode();
    expectResult(
      world,
      'renewLease',
      true,
      'The Node exists, but has no Lease yet, so reading the Lease throws NotFound.',
    );
    expect(world.writes(), `The Node had no Lease. ${compared.writes}`).toEqual(['create leases']);
    const { uid } = world.node().metadata;
    expect(world.lease(), `The Node had no Lease. ${compared.lease}`).toMatchObject({
      metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'n1', uid }] },
      spec: {
        holderIdentity: 'n1',
        leaseDurationSeconds: 40,
        renewTime: formatMicroTime(start),
      },
    });
  });

  it('renews the Lease without reading it (rule 13)', () => {
    const world = createWorld().placeNode();
    world.heartbeat.renewLease();
    world.requests();
    for (const seconds of [10, 10]) {
      world.wait(seconds);
      expectResult(
        world,
        'renewLease',
        true,
        'The Lease exists, and no other client has changed it. Each of your writes changes its resourceVersion, so only the latest response can be updated.',
      );
    }
    expect(
      world.requests(),
      "No other client touches the Lease that the first call created, so the apiserver's latest response always has the current resourceVersion. Compared: the requests of the second and third calls",
    ).toEqual({ reads: [], writes: ['update leases', 'update leases'] });
    expect(getRenewTime(world), `The last call was at 00:00:20. ${compared.renewTime}`).toBe(
      formatMicroTime(start + 20_000),
    );
    expect(
      world.lease().spec,
      "A renewal changes only renewTime. Compared: the stored Lease's spec",
    ).toMatchObject({ holderIdentity: 'n1', leaseDurationSeconds: 40 });
    expect(
      world.lease().metadata.ownerReferences,
      "A renewal changes only renewTime. Compared: the number of the stored Lease's ownerReferences",
    ).toHaveLength(1);
  });

  it('updates an existing Lease, changing only renewTime (rules 12 and 13)', () => {
    const world = createWorld().placeNode();
    const labels = { a: 'b' };
    const spec = { holderIdentity: 'n1-old', leaseDurationSeconds: 25 };
    world.cluster.server.place('leases', { metadata: { ...metadata, labels }, spec });
    const renewed = getOutcome(world, 'renewLease');
    expect(
      renewed,
      `The Lease n1 already exists in kube-node-lease. Your code asked for ${world.lastRead.get('leases') ?? 'no Lease'}. ${compared.renewLease}`,
    ).toBe(true);
    expect(
      world.requests(),
      `The Lease existed before the first call. ${compared.requests}`,
    ).toEqual({ reads: ['get leases'], writes: ['update leases'] });
    expect(
      world.lease(),
      `Rule 13: The Lease existed before the first call. ${compared.lease}`,
    ).toMatchObject({ metadata: { labels }, spec });
    expect(getRenewTime(world), `Rule 13: The call was at 00:00:00. ${compared.renewTime}`).toBe(
      formatMicroTime(start),
    );
  });

  it('writes 90 Leases and 3 statuses in 15 quiet minutes (rules 10 and 13)', () => {
    const world = createWorld();
    for (let i = 0; i < 90; i++) {
      world.heartbeat.syncStatus();
      world.heartbeat.renewLease();
      world.wait(10);
    }
    const writes = world.writes();
    const count = (verb: string) => writes.filter((each) => each === verb).length;
    const expected = {
      'create nodes': 1,
      'updateStatus nodes': 3,
      'create leases': 1,
      'update leases': 89,
    };
    const counted = Object.fromEntries(Object.keys(expected).map((verb) => [verb, count(verb)]));
    expect(
      counted,
      'Both methods are called every 10 s for 15 minutes, and nothing changes. Compared: the number of successful writes of each kind',
    ).toEqual(expected);
  });
}

function testRejectedRequests(): void {
  it('rereads the Lease if another client changed it (rule 14)', () => {
    const world = createWorld().placeNode();
    world.heartbeat.renewLease();
    world.requests();
    const theirs = { ...world.lease(), metadata: { ...metadata, labels: { a: 'b' } } };
    world.cluster.server.update('leases', theirs);
    const note = 'Another client added a label to the Lease between the two calls.';
    world.wait(10);
    const renewed = getOutcome(world, 'renewLease');
    const requests = world.requests();
    expect(
      renewed,
      `${note} Updates are rejected until you read it again. ${describeRequests(requests)} ${compared.renewLease}`,
    ).toBe(true);
    expect(requests, `${note} ${compared.requests} in the second call`).toEqual({
      reads: ['get leases'],
      writes: ['update leases, rejected with 409', 'update leases'],
    });
    expect(world.lease().metadata.labels, `${note} Compared: the stored Lease's labels`).toEqual({
      a: 'b',
    });
    expect(getRenewTime(world), `The second call was at 00:00:10. ${compared.renewTime}`).toBe(
      formatMicroTime(start + 10_000),
    );
  });

  it('recreates the Lease if another client deleted it (rule 14)', () => {
    const world = createWorld().placeNode();
    world.heartbeat.renewLease();
    world.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    world.requests();
    const renewed = getOutcome(world, 'renewLease');
    const requests = world.requests();
    expect(
      renewed,
      `Another client deleted the Lease between the two calls, so an update is rejected with NotFound. ${describeRequests(requests)} ${compared.renewLease}`,
    ).toBe(true);
    expect(
      requests.writes,
      'Another client deleted the Lease between the two calls. Compared: the write requests of the second call',
    ).toEqual(['update leases, rejected with 404', 'create leases']);
  });

  it('makes the current Node the owner, even if it was recreated (rule 12)', () => {
    const world = createWorld();
    world.heartbeat.register();
    world.heartbeat.renewLease();
    world.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    world.cluster.server.delete('nodes', '', 'n1');
    world.placeNode();
    expectResult(world, 'renewLease', true, 'The Lease was deleted, and the Node was recreated.');
    const owners = world.lease().metadata.ownerReferences?.map(({ uid }) => uid);

    expect(
      owners,
      "The Lease was deleted, and the Node was recreated with a new uid. Compared: the uids in the new Lease's ownerReferences",
    ).toEqual([world.node().metadata.uid]);
  });

  it('gives up after five rejected updates, whatever the reason (rule 14)', () => {
    for (const error of [etcdDownError, conflict(apiResources.leases, 'n1')]) {
      const world = createWorld().placeNode();
      world.heartbeat.renewLease();
      world.requests();
      world.cluster.fail({ verb: 'update', resource: 'leases', error });
      const note = `The apiserver rejects every update with ${error.reason}.`;
      expectResult(world, 'renewLease', false, `Rules 14 and 11: ${note}`);
      expect(
        world.writes(),
        `Rules 14 and 11: ${note} Five attempts send five updates. ${compared.writes} in the last call`,
      ).toEqual(Array(5).fill(`update leases, rejected with ${error.code}`));
      world.cluster.heal();
      for (const nth of [1, 2, 3, 4])
        world.cluster.fail({ verb: 'update', resource: 'leases', nth, error });
      expectResult(
        world,
        'renewLease',
        true,
        'Rules 14 and 11: In this call, the apiserver would accept the fifth update, but none before it.',
      );
      adviseOnRejectedUpdates(world, 5 + 4, error);
      world.wait(10);
      expectResult(world, 'renewLease', true, 'The apiserver has recovered.');
      expect(
        getRenewTime(world),
        `Rule 13: The last call was at 00:00:10. ${compared.renewTime}`,
      ).toBe(formatMicroTime(start + 10_000));
    }
  });

  it('reads before retrying a rejected create (rule 14)', () => {
    const world = createWorld().placeNode();
    world.afterRead.set('leases', () =>
      world.cluster.server.place('leases', { metadata, spec: {} }),
    );
    world.heartbeat.renewLease();
    world.heartbeat.renewLease();
    const creates = world.writes().filter((write) => write.startsWith('create'));
    expect(
      creates,
      'Another client creates the Lease right after your first read. Your create is rejected, but a new read would find the Lease. Compared: the create requests of two calls',
    ).toEqual(['create leases, rejected with 409']);
    expect(
      getRenewTime(world),
      `Another client created the Lease, and both calls were at 00:00:00. ${compared.renewTime}`,
    ).toBe(formatMicroTime(start));
  });

  it('retries a rejected create (rule 14)', () => {
    const world = createWorld().placeNode();
    world.cluster.fail({ verb: 'create', resource: 'leases', nth: 1, error: etcdDownError });
    // Some released solutions only retry on the next call, so they pass with advice.
    if (world.heartbeat.renewLease()) return;
    advise(
      'Your renewLease gives up as soon as the apiserver rejects the create. Retry, starting with the read, for up to five attempts (rule 14).',
    );
    expectResult(
      world,
      'renewLease',
      true,
      'The apiserver rejects only the first create, and this is the second call.',
    );
  });

  it('returns false while the apiserver is failing, and recovers afterward (rules 12 and 14)', () => {
    const world = createWorld().placeNode();
    world.readErrors.set('leases', etcdDownError);
    expect(
      { renewLease: getOutcome(world, 'renewLease'), writes: world.writes() },
      "Rule 12: Reading the Lease fails with InternalError, not NotFound. Compared: renewLease's result, and its write requests",
    ).toEqual({ renewLease: false, writes: [] });
    adviseOnRejectedReads(world, 'leases');
    world.readErrors.clear();
    world.cluster.fail({ verb: 'create', resource: 'leases', error: etcdDownError });
    expectCreated(
      world,
      false,
      'Rules 14 and 11: There is no Lease, and the apiserver rejects every create.',
    );
    world.cluster.heal();
    world.reads();
    world.readErrors.set('nodes', etcdDownError);
    expectCreated(
      world,
      false,
      'There is no Lease, and the apiserver rejects every read of the Node.',
    );
    adviseOnRejectedReads(world, 'nodes');
    world.readErrors.clear();
    expectCreated(world, true, 'Three calls failed, but the apiserver has recovered.');
  });

  it("creates no Lease if the Node doesn't exist (rule 12)", () => {
    const world = createWorld();
    expectCreated(world, false, 'Neither the Lease nor the Node exists.');
  });
}

/** Calls `renewLease` when there is no Lease, and checks whether it creates one. */
function expectCreated(world: World, expected: boolean, note: string): void {
  const actual = { renewLease: getOutcome(world, 'renewLease'), leaseExists: world.hasLease() };
  expect(actual, `${note} ${compared.renewal}`).toEqual({
    renewLease: expected,
    leaseExists: expected,
  });
}
