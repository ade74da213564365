import { ApiError, type Toleration } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { defaultTolerations, notReady, pod, taint, toleration, unreachable } from './objects.ts';
import { NodeLifecycleController, TaintEvictionController } from './reference.ts';
import { catchError, serverError, World } from './world.ts';

const createWorld = () => new World({ NodeLifecycleController, TaintEvictionController });

describe('the taint eviction controller', () => {
  /** Creates a cluster with one Pod on a node that has this NoExecute taint. */
  function createTaintedWorld(key: string, tolerations?: Toleration[]): World {
    const world = createWorld();
    world.addNodes({ ready: 'True', taints: [taint(key)] }, 'n1');
    world.addPod('a', 'n1', tolerations);
    world.cluster.deliver();
    return world;
  }

  it('enqueues a Pod that is added, updated or deleted', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1');
    world.addPod('a', 'n1');
    expect(world.drainPodQueue(), 'a new Pod').toEqual(['default/a']);
    world.cluster.server.updateStatus('pods', { ...pod('a'), status: { phase: 'Running' } });
    expect(world.drainPodQueue(), 'a changed Pod').toEqual(['default/a']);
    world.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    expect(world.drainPodQueue(), 'a deleted Pod').toEqual(['default/a']);
  });

  it('enqueues a Pod whose deletion was missed', () => {
    const world = createWorld();
    world.addPod('a', 'n1');
    world.drainPodQueue();
    world.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    world.cluster.informer('pods').relist();
    expect(world.drainPodQueue(), 'a Tombstone').toEqual(['default/a']);
  });

  it('enqueues all Pods on a node that is added or updated', () => {
    const world = createWorld();
    world.addPod('a', 'n1');
    world.addPod('b', 'n1');
    world.addPod('c', 'n2');
    world.drainPodQueue();
    world.addNodes({ ready: 'True' }, 'n1');
    expect(world.drainPodQueue(), 'a new node').toEqual(['default/a', 'default/b']);
    world.setTaints('n1', taint('x'));
    expect(world.drainPodQueue(), 'a changed node').toEqual(['default/a', 'default/b']);
  });

  it("immediately evicts a Pod that doesn't tolerate the taint", () => {
    const world = createTaintedWorld('x', defaultTolerations);
    expect(world.syncPod('a')).toBeUndefined();
    expect(world.pods()).toEqual([]);
  });

  it('evicts a Pod when its toleration expires, and no earlier', () => {
    const world = createTaintedWorld(unreachable, defaultTolerations);
    expect(world.syncPod('a', 10)).toEqual({ requeueAfterMs: 300_000 });
    expect(world.syncPod('a', 309.999)).toEqual({ requeueAfterMs: 1 });
    expect(world.pods()).toEqual(['a']);
    expect(world.syncPod('a', 310)).toBeUndefined();
    expect(world.pods()).toEqual([]);
  });

  it("never evicts a Pod with a DaemonSet's unlimited tolerations", () => {
    const world = createTaintedWorld(unreachable, [toleration(unreachable), toleration(notReady)]);
    expect(world.syncPod('a')).toBeUndefined();
    expect(world.syncPod('a', 1000)).toBeUndefined();
    expect(world.pods()).toEqual(['a']);
  });

  it('cancels the eviction when the taint is removed, and restarts the timer for a later taint', () => {
    const world = createTaintedWorld(unreachable, defaultTolerations);
    world.syncPod('a', 0);
    world.setTaints('n1');
    expect(world.syncPod('a', 200)).toBeUndefined();
    expect(world.syncPod('a', 300)).toBeUndefined();
    world.setTaints('n1', taint(unreachable));
    expect(world.syncPod('a', 310)).toEqual({ requeueAfterMs: 300_000 });
  });

  it('keeps the eviction time when another tolerated taint is added', () => {
    const world = createTaintedWorld(unreachable, [
      toleration(unreachable, 300),
      toleration(notReady, 20),
    ]);
    world.syncPod('a', 0);
    world.setTaints('n1', taint(notReady));
    expect(world.syncPod('a', 100), 'it would be 20 s now').toEqual({
      requeueAfterMs: 200_000,
    });
    world.setTaints('n1', taint(unreachable), taint('x'));
    world.syncPod('a', 110);
    expect(world.pods(), 'x is not tolerated').toEqual([]);
  });

  it('deletes with a uid precondition and ignores NotFound', () => {
    const world = createTaintedWorld('x');
    const { uid } = world.cluster.server.get('pods', 'default', 'a').metadata;
    world.cluster.fail({
      verb: 'delete',
      resource: 'pods',
      nth: 1,
      error: new ApiError({ code: 404, reason: 'NotFound', message: 'gone' }),
    });
    expect(
      catchError(() => world.syncPod('a')),
      '404',
    ).toBeUndefined();
    expect(world.cluster.takeWrites()[0]?.body).toMatchObject({
      preconditions: { uid },
    });
  });

  it('throws if the deletion is rejected, and retries on the next sync', () => {
    const world = createTaintedWorld(unreachable, [toleration(unreachable, 5)]);
    world.syncPod('a', 0);
    world.cluster.fail({ verb: 'delete', resource: 'pods', nth: 1, error: serverError });
    expect(catchError(() => world.syncPod('a', 5))).toMatchObject({ code: 500 });
    expect([world.syncPod('a', 6), world.pods()], 'the next sync').toEqual([undefined, []]);
  });

  it('ignores a Pod that is terminating, unscheduled or gone', () => {
    const world = createTaintedWorld('x');
    world.cluster.server.delete('pods', 'default', 'a');
    world.cluster.server.create('pods', pod('b'));
    expect([world.syncPod('a'), world.syncPod('b'), world.syncPod('c')]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(world.cluster.writes).toEqual([]);
  });

  it('starts a new timer for a Pod that is recreated with the same name', () => {
    const world = createTaintedWorld(unreachable, defaultTolerations);
    world.syncPod('a', 0);
    world.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    world.syncPod('a', 100);
    world.addPod('a', 'n1', defaultTolerations);
    expect(world.syncPod('a', 200)).toEqual({ requeueAfterMs: 300_000 });
  });

  it('starts a new timer for a recreated Pod even if no sync saw the deletion', () => {
    const world = createTaintedWorld(unreachable, defaultTolerations);
    world.syncPod('a', 0);
    world.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    world.addPod('a', 'n1', defaultTolerations);
    expect(world.syncPod('a', 200), 'another uid').toEqual({ requeueAfterMs: 300_000 });
    expect(world.syncPod('a', 300), 'another uid').toEqual({ requeueAfterMs: 200_000 });
  });

  it('tolerates a missing spec, status or tolerations', () => {
    const world = createWorld();
    world.addPod('a', 'n1');
    world.cluster.server.place('pods', { metadata: { name: 'b' } });
    world.drainPodQueue();
    world.cluster.server.place('nodes', { metadata: { name: 'n1' } });
    expect(world.drainPodQueue()).toEqual(['default/a']);
    expect([world.syncPod('a'), world.syncPod('b')]).toEqual([undefined, undefined]);
    expect(world.pods()).toEqual(['a', 'b']);
  });

  it('treats a missing node as untainted', () => {
    const world = createWorld();
    world.addPod('a', 'n9');
    expect([world.syncPod('a'), world.pods()]).toEqual([undefined, ['a']]);
  });
});
