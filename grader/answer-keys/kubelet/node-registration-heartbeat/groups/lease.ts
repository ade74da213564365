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
  it('is created if there is none (rule 12)', () => {
    const w = world().place();
    expect(w.heartbeat.renewLease(), 'What renewLease gives').toBe(true);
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

  it('is renewed without being read (rule 13)', () => {
    const w = world().place();
    w.heartbeat.renewLease();
    w.requests();
    for (const seconds of [10, 10]) {
      w.wait(seconds);
      expect(w.heartbeat.renewLease(), 'What renewLease gives').toBe(true);
    }
    expect(w.requests()).toEqual({ reads: [], writes: ['update leases', 'update leases'] });
    expect(findRenewTime(w), 'The renewTime of the Lease').toBe(formatMicroTime(start + 20_000));
    expect(w.lease().spec).toMatchObject({ holderIdentity: 'n1', leaseDurationSeconds: 40 });
    expect(w.lease().metadata.ownerReferences).toHaveLength(1);
  });

  it('if there is one, it is updated, and all but renewTime stays (rules 12 and 13)', () => {
    const w = world().place();
    const labels = { a: 'b' };
    const spec = { holderIdentity: 'n1-old', leaseDurationSeconds: 25 };
    w.cluster.server.place('leases', { metadata: { ...metadata, labels }, spec });
    expect(w.heartbeat.renewLease(), 'What renewLease gives').toBe(true);
    expect(w.requests()).toEqual({ reads: ['get leases'], writes: ['update leases'] });
    expect(w.lease()).toMatchObject({ metadata: { labels }, spec });
    expect(findRenewTime(w), 'The renewTime of the Lease').toBe(formatMicroTime(start));
  });

  it('a quiet quarter of an hour: ninety Leases, three statuses (rules 10 and 13)', () => {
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
    expect(counted, 'How often each request was sent').toEqual(expected);
  });
}

function refusalTests(): void {
  it('is read again if another client has changed it (rule 14)', () => {
    const w = world().place();
    w.heartbeat.renewLease();
    w.requests();
    const theirs = { ...w.lease(), metadata: { ...metadata, labels: { a: 'b' } } };
    w.cluster.server.update('leases', theirs);
    w.wait(10);
    expect(w.heartbeat.renewLease(), 'What renewLease gives').toBe(true);
    expect(w.requests()).toEqual({
      reads: ['get leases'],
      writes: ['update leases, refused with 409', 'update leases'],
    });
    expect(w.lease().metadata.labels, 'What the other client wrote').toEqual({ a: 'b' });
    expect(findRenewTime(w), 'The renewTime of the Lease').toBe(formatMicroTime(start + 10_000));
  });

  it('is created again if another client has deleted it (rule 14)', () => {
    const w = world().place();
    w.heartbeat.renewLease();
    w.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    w.writes();
    expect(w.heartbeat.renewLease(), 'What renewLease gives').toBe(true);
    expect(w.writes()).toEqual(['update leases, refused with 404', 'create leases']);
  });

  it('belongs to the Node that exists now, even if it is a new one (rule 12)', () => {
    const w = world();
    w.heartbeat.register();
    w.heartbeat.renewLease();
    w.cluster.server.delete('leases', 'kube-node-lease', 'n1');
    w.cluster.server.delete('nodes', '', 'n1');
    w.place();
    expect(w.heartbeat.renewLease(), 'What renewLease gives').toBe(true);
    const owners = w.lease().metadata.ownerReferences?.map(({ uid }) => uid);
    const message = 'The uid of the owner, after the Node was deleted and made again';
    expect(owners, message).toEqual([w.node().metadata.uid]);
  });

  it('gives up after five refused updates, for any reason (rule 14)', () => {
    for (const error of [down, conflict(apiResources.leases, 'n1')]) {
      const w = world().place();
      w.heartbeat.renewLease();
      w.writes();
      w.cluster.fail({ verb: 'update', resource: 'leases', error });
      expect(w.heartbeat.renewLease(), `All are refused: ${error.reason}`).toBe(false);
      expect(w.writes()).toEqual(Array(5).fill(`update leases, refused with ${error.code}`));
      w.cluster.heal();
      for (const nth of [1, 2, 3, 4])
        w.cluster.fail({ verb: 'update', resource: 'leases', nth, error });
      expect(w.heartbeat.renewLease(), 'The fifth update succeeds').toBe(true);
      w.wait(10);
      expect(w.heartbeat.renewLease(), 'The next call').toBe(true);
      expect(findRenewTime(w), 'The renewTime of the Lease').toBe(formatMicroTime(start + 10_000));
    }
  });

  it('a refused create is not sent again without reading (rule 14)', () => {
    const w = world().place();
    w.afterRead.set('leases', () => w.cluster.server.place('leases', { metadata, spec: {} }));
    w.heartbeat.renewLease();
    w.heartbeat.renewLease();
    const creates = w.writes().filter((write) => write.startsWith('create'));
    expect(creates, 'Another client created it after the first read').toEqual([
      'create leases, refused with 409',
    ]);
    expect(findRenewTime(w), 'After two calls').toBe(formatMicroTime(start));
  });

  it('a refused create is tried again (rule 14)', () => {
    const w = world().place();
    w.cluster.fail({ verb: 'create', resource: 'leases', nth: 1, error: down });
    // Released solutions wait for the next call, so this gets advice and passes.
    if (w.heartbeat.renewLease()) return;
    advise(
      'If the apiserver refuses to create the Lease, your renewLease gives up at once. Begin again with reading, up to five times (rule 14).',
    );
    expect(w.heartbeat.renewLease(), 'What the next call gives').toBe(true);
  });

  it('gives false as long as the apiserver fails, and works again later (rules 12 and 14)', () => {
    const w = world().place();
    w.unreadable.set('leases', down);
    expect(
      { renewLease: w.heartbeat.renewLease(), writes: w.writes() },
      'No Lease is read',
    ).toEqual({ renewLease: false, writes: [] });
    w.unreadable.clear();
    w.cluster.fail({ verb: 'create', resource: 'leases', error: down });
    expect(
      { renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() },
      'No Lease is created',
    ).toEqual({ renewLease: false, leaseExists: false });
    w.cluster.heal();
    w.unreadable.set('nodes', down);
    expect(
      { renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() },
      'No Node is read',
    ).toEqual({ renewLease: false, leaseExists: false });
    w.unreadable.clear();
    expect(
      { renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() },
      'All is well',
    ).toEqual({ renewLease: true, leaseExists: true });
  });

  it('without its Node there is no Lease (rule 12)', () => {
    const w = world();
    expect({ renewLease: w.heartbeat.renewLease(), leaseExists: w.hasLease() }).toEqual({
      renewLease: false,
      leaseExists: false,
    });
  });
}
