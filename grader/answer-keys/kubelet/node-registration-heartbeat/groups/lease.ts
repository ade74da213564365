import { apiResources, conflict, formatMicroTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { advise } from '#suite';
import { start, type World } from '../world.ts';
import { down, world } from './set-up.ts';

/** The group of this part. */
export function leaseGroup(): void {
  describe('The Lease', () => {
    renewalTests();
    refusalTests();
  });
}

const metadata = { namespace: 'kube-node-lease', name: 'n1' };
const findRenewTime = (w: World) => w.lease().spec?.renewTime;

function renewalTests(): void {
  it('creates the Lease if there is none (rule 12)', () => {
    const w = world().place();
    expect(w.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(w.writes()).toEqual(['create leases']);
    const { uid } = w.node().metadata;
    expect(w.lease()).toMatchObject({
      metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'n1', uid }] },
      spec: {
        holderIdentity: 'n1',
        leaseDurationSeconds: 40,
        renewTime: formatMicroTime(start),
      },
    });
  });

  it('renews the Lease without reading it (rule 13)', () => {
    const w = world().place();
    w.heartbeat.renewLease();
    w.requests();
    for (const seconds of [10, 10]) {
      w.wait(seconds);
      expect(w.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    }
    expect(w.requests()).toEqual({ reads: [], writes: ['update leases', 'update leases'] });
    expect(findRenewTime(w), "The Lease's renewTime").toBe(formatMicroTime(start + 20_000));
    expect(w.lease().spec).toMatchObject({ holderIdentity: 'n1', leaseDurationSeconds: 40 });
    expect(w.lease().metadata.ownerReferences).toHaveLength(1);
  });

  it('updates an existing Lease, changing only renewTime (rules 12 and 13)', () => {
    const w = world().place();
    const labels = { a: 'b' };
    const spec = { holderIdentity: 'n1-old', leaseDurationSeconds: 25 };
    w.cluster.server.place('leases', { metadata: { ...metadata, labels }, spec });
    expect(w.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(w.requests()).toEqual({ reads: ['get leases'], writes: ['update leases'] });
    expect(w.lease()).toMatchObject({ metadata: { labels }, spec });
    expect(findRenewTime(w), "The Lease's renewTime").toBe(formatMicroTime(start));
  });

  it('writes 90 Leases and 3 statuses in 15 quiet minutes (rules 10 and 13)', () => {
    const w = world();
    for (let i = 0; i < 90; i++) {
      w.heartbeat.syncStatus();
      w.heartbeat.renewLease();
      w.wait(10);
    }
    const writes = w.writes();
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

function refusalTests(): void {
  it('rereads the Lease if another client changed it (rule 14)', () => {
    const w = world().place();
    w.heartbeat.renewLease();
    w.requests();
    const theirs = { ...w.lease(), metadata: { ...metadata, labels: { a: 'b' } } };
    w.cluster.server.update('leases', theirs);
    w.wait(10);
    expect(w.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(w.requests()).toEqual({
      reads: ['get leases'],
      writes: ['update leases, rejected with 409', 'update leases'],
    });
    expect(w.lease().metadata.labels, 'What the other client wrote').toEqual({ a: 'b' });
    expect(findRenewTime(w), "The Lease's renewTime").toBe(formatMicroTime(start + 10_000));
  });

  it('recreates the Lease if another client deleted it (rule 14)', () => {
    const w = world().place();
    w.heartbeat.renewLease();
    w.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    w.writes();
    expect(w.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    expect(w.writes()).toEqual(['update leases, rejected with 404', 'create leases']);
  });

  it('makes the current Node the owner, even if it was recreated (rule 12)', () => {
    const w = world();
    w.heartbeat.register();
    w.heartbeat.renewLease();
    w.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    w.cluster.server.delete('nodes', '', 'n1');
    w.place();
    expect(w.heartbeat.renewLease(), 'What renewLease returns').toBe(true);
    const owners = w.lease().metadata.ownerReferences?.map(({ uid }) => uid);
    const message = "The owner's uid after the Node was deleted and recreated";
    expect(owners, message).toEqual([w.node().metadata.uid]);
  });

  it('gives up after five rejected updates, whatever the reason (rule 14)', () => {
    for (const error of [down, conflict(apiResources.leases, 'n1')]) {
      const w = world().place();
      w.heartbeat.renewLease();
      w.writes();
      w.cluster.fail({ verb: 'update', resource: 'leases', error });
      expect(w.heartbeat.renewLease(), `Every update is rejected: ${error.reason}`).toBe(false);
      expect(w.writes()).toEqual(Array(5).fill(`update leases, rejected with ${error.code}`));
      w.cluster.heal();
      for (const nth of [1, 2, 3, 4])
        w.cluster.fail({ verb: 'update', resource: 'leases', nth, error });
      expect(w.heartbeat.renewLease(), 'The fifth update succeeds').toBe(true);
      w.wait(10);
      expect(w.heartbeat.renewLease(), 'The next call').toBe(true);
      expect(findRenewTime(w), "The Lease's renewTime").toBe(formatMicroTime(start + 10_000));
    }
  });

  it('reads before retrying a rejected create (rule 14)', () => {
    const w = world().place();
    w.afterRead.set('leases', () => w.cluster.server.place('leases', { metadata, spec: {} }));
    w.heartbeat.renewLease();
    w.heartbeat.renewLease();
    const creates = w.writes().filter((write) => write.startsWith('create'));
    expect(creates, 'Another client created it after the first read').toEqual([
      'create leases, rejected with 409',
    ]);
    expect(findRenewTime(w), 'After two calls').toBe(formatMicroTime(start));
  });

  it('retries a rejected create (rule 14)', () => {
    const w = world().place();
    w.cluster.fail({ verb: 'create', resource: 'leases', nth: 1, error: down });
    // Released solutions wait for the next call, so this gets advice and passes.
    if (w.heartbeat.renewLease()) return;
    advise(
      'Your renewLease gives up as soon as the apiserver rejects the create. Retry, starting with the read, for up to five attempts (rule 14).',
    );
    expect(w.heartbeat.renewLease(), 'What the next call returns').toBe(true);
  });

  it('returns false while the apiserver is failing, and recovers afterward (rules 12 and 14)', () => {
    const w = world().place();
    w.unreadable.set('leases', down);
    expect(
      { renewLease: w.heartbeat.renewLease(), writes: w.writes() },
      'Reading the Lease fails',
    ).toEqual({ renewLease: false, writes: [] });
    w.unreadable.clear();
    w.cluster.fail({ verb: 'create', resource: 'leases', error: down });
    expect(
      { renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() },
      'Creating the Lease fails',
    ).toEqual({ renewLease: false, leaseExists: false });
    w.cluster.heal();
    w.unreadable.set('nodes', down);
    expect(
      { renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() },
      'Reading the Node fails',
    ).toEqual({ renewLease: false, leaseExists: false });
    w.unreadable.clear();
    expect(
      { renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() },
      'The apiserver has recovered',
    ).toEqual({ renewLease: true, leaseExists: true });
  });

  it("creates no Lease if the Node doesn't exist (rule 12)", () => {
    const w = world();
    expect({ renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() }).toEqual({
      renewLease: false,
      leaseExists: false,
    });
  });
}
