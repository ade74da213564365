import { apiResources, conflict, formatMicroTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { advise } from '#suite';
import { start, type World } from '../world.ts';
import { createWorld, etcdDownError } from './harness.ts';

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
    expect(world.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(world.writes()).toEqual(['create leases']);
    const { uid } = world.node().metadata;
    expect(world.lease()).toMatchObject({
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
      expect(world.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    }
    expect(world.requests()).toEqual({ reads: [], writes: ['update leases', 'update leases'] });
    expect(getRenewTime(world), "The Lease's renewTime").toBe(formatMicroTime(start + 20_000));
    expect(world.lease().spec).toMatchObject({ holderIdentity: 'n1', leaseDurationSeconds: 40 });
    expect(world.lease().metadata.ownerReferences).toHaveLength(1);
  });

  it('updates an existing Lease, changing only renewTime (rules 12 and 13)', () => {
    const world = createWorld().placeNode();
    const labels = { a: 'b' };
    const spec = { holderIdentity: 'n1-old', leaseDurationSeconds: 25 };
    world.cluster.server.place('leases', { metadata: { ...metadata, labels }, spec });
    expect(world.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(world.requests()).toEqual({ reads: ['get leases'], writes: ['update leases'] });
    expect(world.lease()).toMatchObject({ metadata: { labels }, spec });
    expect(getRenewTime(world), "The Lease's renewTime").toBe(formatMicroTime(start));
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
    expect(counted, 'The number of requests of each kind').toEqual(expected);
  });
}

function testRejectedRequests(): void {
  it('rereads the Lease if another client changed it (rule 14)', () => {
    const world = createWorld().placeNode();
    world.heartbeat.renewLease();
    world.requests();
    const theirs = { ...world.lease(), metadata: { ...metadata, labels: { a: 'b' } } };
    world.cluster.server.update('leases', theirs);
    world.wait(10);
    expect(world.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(world.requests()).toEqual({
      reads: ['get leases'],
      writes: ['update leases, rejected with 409', 'update leases'],
    });
    expect(world.lease().metadata.labels, 'What the other client wrote').toEqual({ a: 'b' });
    expect(getRenewTime(world), "The Lease's renewTime").toBe(formatMicroTime(start + 10_000));
  });

  it('recreates the Lease if another client deleted it (rule 14)', () => {
    const world = createWorld().placeNode();
    world.heartbeat.renewLease();
    world.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    world.writes();
    expect(world.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(world.writes()).toEqual(['update leases, rejected with 404', 'create leases']);
  });

  it('makes the current Node the owner, even if it was recreated (rule 12)', () => {
    const world = createWorld();
    world.heartbeat.register();
    world.heartbeat.renewLease();
    world.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    world.cluster.server.delete('nodes', '', 'n1');
    world.placeNode();
    expect(world.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    const owners = world.lease().metadata.ownerReferences?.map(({ uid }) => uid);
    const message = "The owner's uid after the Node was deleted and recreated";
    expect(owners, message).toEqual([world.node().metadata.uid]);
  });

  it('gives up after five rejected updates, whatever the reason (rule 14)', () => {
    for (const error of [etcdDownError, conflict(apiResources.leases, 'n1')]) {
      const world = createWorld().placeNode();
      world.heartbeat.renewLease();
      world.writes();
      world.cluster.fail({ verb: 'update', resource: 'leases', error });
      expect(world.heartbeat.renewLease(), `Every update is rejected: ${error.reason}`).toBe(false);
      expect(world.writes()).toEqual(Array(5).fill(`update leases, rejected with ${error.code}`));
      world.cluster.heal();
      for (const nth of [1, 2, 3, 4])
        world.cluster.fail({ verb: 'update', resource: 'leases', nth, error });
      expect(world.heartbeat.renewLease(), 'The fifth update succeeds').toBe(true);
      world.wait(10);
      expect(world.heartbeat.renewLease(), 'The next call').toBe(true);
      expect(getRenewTime(world), "The Lease's renewTime").toBe(formatMicroTime(start + 10_000));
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
    expect(creates, 'Another client created it after the first read').toEqual([
      'create leases, rejected with 409',
    ]);
    expect(getRenewTime(world), 'After two calls').toBe(formatMicroTime(start));
  });

  it('retries a rejected create (rule 14)', () => {
    const world = createWorld().placeNode();
    world.cluster.fail({ verb: 'create', resource: 'leases', nth: 1, error: etcdDownError });
    // Some released solutions only retry on the next call, so they pass with advice.
    if (world.heartbeat.renewLease()) return;
    advise(
      'Your renewLease gives up as soon as the apiserver rejects the create. Retry, starting with the read, for up to five attempts (rule 14).',
    );
    expect(world.heartbeat.renewLease(), 'What the next call returns').toBe(true);
  });

  it('returns false while the apiserver is failing, and recovers afterward (rules 12 and 14)', () => {
    const world = createWorld().placeNode();
    world.readErrors.set('leases', etcdDownError);
    expect(
      { renewLease: world.heartbeat.renewLease(), writes: world.writes() },
      'Reading the Lease fails',
    ).toEqual({ renewLease: false, writes: [] });
    world.readErrors.clear();
    world.cluster.fail({ verb: 'create', resource: 'leases', error: etcdDownError });
    expect(
      { renewLease: world.heartbeat.renewLease(), leaseExists: world.hasLease() },
      'Creating the Lease fails',
    ).toEqual({ renewLease: false, leaseExists: false });
    world.cluster.heal();
    world.readErrors.set('nodes', etcdDownError);
    expect(
      { renewLease: world.heartbeat.renewLease(), leaseExists: world.hasLease() },
      'Reading the Node fails',
    ).toEqual({ renewLease: false, leaseExists: false });
    world.readErrors.clear();
    expect(
      { renewLease: world.heartbeat.renewLease(), leaseExists: world.hasLease() },
      'The apiserver has recovered',
    ).toEqual({ renewLease: true, leaseExists: true });
  });

  it("creates no Lease if the Node doesn't exist (rule 12)", () => {
    const world = createWorld();
    expect({ renewLease: world.heartbeat.renewLease(), leaseExists: world.hasLease() }).toEqual({
      renewLease: false,
      leaseExists: false,
    });
  });
}
