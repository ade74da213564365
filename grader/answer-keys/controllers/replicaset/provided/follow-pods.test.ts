import type { Pod, ReplicaSet } from 'course/kit';
import { describe, it } from 'vitest';
import { readyPod } from '#suite';
import { other, own, owner, pod, secondsAgo, start, web } from '../objects.ts';
import type { World } from '../world.ts';
import { world } from './reference-world.ts';

/** A world whose controller has nothing to do at first. */
function asleep(replicaSets: ReplicaSet[], pods: Pod[] = []): World {
  const w = world({ replicaSets, pods, hears: true });
  w.takeKeys();
  return w;
}

describe('Changes wake a ReplicaSet', () => {
  const second = web(1, { metadata: { name: 'two', uid: 'u-two' } });

  it('a changed ReplicaSet is looked at; what it expects stays', () => {
    const w = asleep([web(1)]);
    w.expectations.expectCreations('default/web', 1);
    w.server.update('replicasets', web(2));
    w.expect(w.takeKeys()).toEqual(['default/web']);
    w.expect(w.expectations.satisfied('default/web'), 'Satisfied').toBe(false);
  });

  it('one that is made anew under its name expects nothing', () => {
    const w = asleep([web(1)]);
    w.expectations.expectCreations('default/web', 1);
    w.server.delete('replicasets', 'default', 'web');
    w.server.place('replicasets', web(1, { metadata: { uid: 'u-new' } }));
    w.cluster.informer('replicasets').relist();
    w.expect(w.takeKeys()).toEqual(['default/web']);
    w.expect(w.expectations.satisfied('default/web'), 'Satisfied').toBe(true);
  });

  it('one that is deleted is forgotten, also by a tombstone', () => {
    for (const seen of [true, false]) {
      const w = asleep([web(1)]);
      w.expectations.expectCreations('default/web', 1);
      w.server.delete('replicasets', 'default', 'web');
      if (!seen) w.cluster.informer('replicasets').relist();
      w.expect(w.takeKeys()).toEqual(['default/web']);
      w.expect(w.expectations.satisfied('default/web'), 'Satisfied').toBe(true);
    }
  });

  it('a new orphan wakes all that would adopt it, and nobody waited for it', () => {
    const far = web(1, { metadata: { namespace: 'far', uid: 'u-far' } });
    const selector = { matchLabels: { app: 'x' } };
    const picky = web(1, { metadata: { name: 'x', uid: 'u-x' }, spec: { selector } });
    const w = asleep([web(1), second, far, picky]);
    w.expectations.expectCreations('default/web', 1);
    w.server.place('pods', pod('a', { labels: { app: 'web' } }));
    w.expect(w.takeKeys()).toEqual(['default/two', 'default/web']);
    w.expect(w.expectations.satisfied('default/web'), 'Satisfied').toBe(false);
  });

  it('a new Pod of somebody else wakes nobody, though it matches', () => {
    const w = asleep([web(1)]);
    w.server.place('pods', own('a', { owner: other }));
    w.server.place('pods', own('b', { owner: owner('u-former') }));
    w.server.place('pods', own('c', { owner: owner('u-web', 'web', 'Else') }));
    w.expect(w.takeKeys()).toEqual([]);
  });

  it('a Pod that arrives while it is being deleted is no new one', () => {
    const w = asleep([web(1)]);
    w.expectations.expectCreations('default/web', 1);
    w.server.place('pods', own('a', { deleted: secondsAgo(-30) }));
    w.expect(w.takeKeys()).toEqual(['default/web']);
    w.expect(w.expectations.satisfied('default/web'), 'Satisfied').toBe(false);
  });

  it('an orphan or another’s Pod that is deleted wakes nobody', () => {
    const w = asleep([web(1)], [pod('a', { labels: { app: 'web' } }), own('b', { owner: other })]);
    for (const name of ['a', 'b'])
      w.server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
    w.expect(w.takeKeys()).toEqual([]);
  });

  it('a change of a Pod wakes its controller', () => {
    const w = asleep([web(1), second], [own('a')]);
    w.server.updateStatus('pods', readyPod(w.pods()[0]!, start));
    w.expect(w.takeKeys()).toEqual(['default/web']);
  });

  it('told again without a change it wakes nobody', () => {
    const w = asleep([web(1)], [own('a')]);
    w.cluster.informer('pods').relist();
    w.expect(w.takeKeys()).toEqual([]);
  });

  it('a Pod that changes its controller wakes both', () => {
    const w = asleep([web(1), second], [own('a')]);
    w.server.update('pods', own('a', { owner: owner('u-two', 'two') }));
    w.expect(w.takeKeys()).toEqual(['default/two', 'default/web']);
  });

  it('a Pod that is let go wakes its last controller, and who would adopt it', () => {
    const w = asleep([web(1), second], [own('a')]);
    const { ownerReferences: _, ...metadata } = own('a').metadata!;
    w.server.update('pods', { ...own('a'), metadata });
    w.expect(w.takeKeys()).toEqual(['default/two', 'default/web']);
  });

  it('an orphan that changes its labels wakes who would adopt it; its status wakes nobody', () => {
    const w = asleep([web(1), second], [pod('a', { labels: { app: 'x' } })]);
    w.server.update('pods', pod('a', { labels: { app: 'web' } }));
    w.expect(w.takeKeys()).toEqual(['default/two', 'default/web']);
    w.server.updateStatus('pods', readyPod(w.pods()[0]!, start));
    w.expect(w.takeKeys(), 'Its status changes').toEqual([]);
  });
});
