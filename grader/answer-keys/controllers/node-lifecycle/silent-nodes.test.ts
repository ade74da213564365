import type { NodeCondition } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { condition, fullCondition, pod, taint, timestampAt } from './objects.ts';
import { NodeLifecycleController, TaintEvictionController } from './reference.ts';
import { catchError, serverError, World } from './world.ts';

const createWorld = () => new World({ NodeLifecycleController, TaintEvictionController });

/** Creates a cluster with three ready nodes that `monitor` has just observed. */
function createThreeNodes(): World {
  const world = createWorld();
  world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3');
  world.monitor(0);
  return world;
}

const pressureTypes = ['MemoryPressure', 'DiskPressure', 'PIDPressure'];

/**
 * Lets a node with these conditions go silent, and returns its conditions at second 100, keyed by
 * type.
 */
function conditionsAfterSilence(conditions: NodeCondition[]): Record<string, NodeCondition> {
  const world = createWorld();
  world.addNodes({ ready: 'True' }, 'n2');
  world.addNodes({ conditions }, 'n1');
  world.monitor(0);
  world.postStatus('True', 'n2');
  world.monitor(50);
  world.monitor(100);
  const after = world.node('n1').status?.conditions ?? [];
  return Object.fromEntries(after.map((each) => [each.type, each]));
}

const stoppedPosting = (type: string, heartbeat: number) => ({
  ...fullCondition(type, 'Unknown', heartbeat),
  reason: 'NodeStatusUnknown',
  message: 'Kubelet stopped posting node status.',
  lastTransitionTime: timestampAt(100),
});

const neverPosted = (type: string) => ({
  type,
  status: 'Unknown',
  reason: 'NodeStatusNeverUpdated',
  message: 'Kubelet never posted node status.',
  lastHeartbeatTime: timestampAt(0),
  lastTransitionTime: timestampAt(100),
});

// These tests cover the provided parts of the controller. The suite covers the parts that the
// learner writes.
describe('the node lifecycle controller', () => {
  it('marks only the silent node as Unknown', () => {
    const world = createThreeNodes();
    world.postStatus('True', 'n2', 'n3');
    world.monitor(50);
    expect(world.ready('n1'), 'after 50 s').toBe('True');
    world.monitor(51);
    expect(world.ready('n1'), 'after 51 s').toBe('Unknown');
    expect(world.ready('n2'), 'n2 has posted its status').toBe('True');
    expect(world.node('n1').status?.conditions, 'all four').toHaveLength(4);
  });

  it('accepts either a Lease renewal or a status update as a heartbeat', () => {
    const world = createThreeNodes();
    world.renewLeases(40, 'n1');
    world.postStatus('True', 'n2');
    world.monitor(40);
    world.monitor(60);
    expect(['n1', 'n2', 'n3'].map((name) => world.ready(name))).toEqual([
      'True',
      'True',
      'Unknown',
    ]);
  });

  it('is unaffected by node clocks that are hours behind or ahead', () => {
    const world = createThreeNodes();
    world.renewLeases(-7200, 'n1');
    world.renewLeases(7200, 'n2');
    world.monitor(5);
    world.renewLeases(-7160, 'n1');
    world.postStatus('True', 'n3');
    world.monitor(45);
    world.monitor(60);
    expect(world.ready('n1'), 'slow, renewed since').toBe('True');
    expect(world.ready('n2'), 'fast, not renewed since').toBe('Unknown');
  });

  it("sets the kubelet's conditions to Unknown and keeps their last heartbeat time", () => {
    const { Ready, ...others } = conditionsAfterSilence([
      fullCondition('Ready', 'True', 7),
      ...pressureTypes.map((type) => fullCondition(type, 'False', 8)),
    ]);
    expect(Ready).toEqual(stoppedPosting('Ready', 7));
    expect(others).toEqual(
      Object.fromEntries(pressureTypes.map((type) => [type, stoppedPosting(type, 8)])),
    );
  });

  it("adds missing conditions, and keeps those that are already Unknown or not the kubelet's", () => {
    const unknown = { ...fullCondition('DiskPressure', 'Unknown', 7), reason: 'Earlier' };
    const network = condition('NetworkUnavailable', 'False');
    const result = conditionsAfterSilence([fullCondition('Ready', 'True', 7), unknown, network]);
    expect(result.DiskPressure).toEqual(unknown);
    expect(result.NetworkUnavailable).toEqual(network);
    expect(result.PIDPressure).toEqual(neverPosted('PIDPressure'));
    expect(Object.keys(result)).toHaveLength(5);
    expect(conditionsAfterSilence([]).Ready, 'no conditions at all').toEqual(neverPosted('Ready'));
  });

  it('marks a node that never reports as Unknown after 60 seconds', () => {
    const world = createThreeNodes();
    world.addNodes({}, 'n4');
    world.postStatus('True', 'n1', 'n2', 'n3');
    world.monitor(60);
    expect(world.ready('n4'), 'after 60 s').toBeUndefined();
    world.monitor(61);
    expect(world.ready('n4'), 'after 61 s').toBe('Unknown');
  });

  it('marks Pods as not ready only on the Unknown node', () => {
    const world = createThreeNodes();
    world.addPod('a', 'n1');
    world.addPod('b', 'n2');
    world.cluster.server.create('pods', pod('c', 'n1'));
    world.postStatus('True', 'n2', 'n3');
    world.monitor(10);
    world.cluster.takeWrites();
    world.monitor(55);
    expect([world.podReady('a'), world.podReady('b'), world.podReady('c')]).toEqual([
      'False',
      'True',
      undefined,
    ]);
    const { status } = world.cluster.server.get('pods', 'default', 'a');
    expect(status, 'nothing else of the Pod changes').toEqual({
      phase: 'Running',
      conditions: [
        { type: 'PodScheduled', status: 'True' },
        { type: 'Ready', status: 'False', lastTransitionTime: timestampAt(55) },
      ],
    });
    world.cluster.takeWrites();
    world.monitor(56);
    expect(world.cluster.writes, 'nothing is left to write').toEqual([]);
  });

  it("leaves Pod readiness to the kubelet if the node reports that it isn't ready", () => {
    const world = createThreeNodes();
    world.addPod('a', 'n1');
    world.postStatus('False', 'n1');
    world.monitor(10);
    expect(world.podReady('a'), 'Ready is False, not Unknown').toBe('True');
  });

  it('tolerates a missing spec, status, conditions or taints', () => {
    const world = createWorld();
    const { server } = world.cluster;
    world.addNodes({ ready: 'True' }, 'n1', 'n2');
    server.place('nodes', { metadata: { name: 'n3' }, spec: {}, status: {} });
    server.place('pods', { metadata: { name: 'a' } });
    server.place('pods', { ...pod('b', 'n1'), status: {} });
    server.place('pods', pod('c', 'n1'));
    world.monitor(0);
    expect(catchError(() => world.syncNode('n3'))).toBeUndefined();
    world.postStatus('True', 'n2');
    world.monitor(30);
    world.monitor(61);
    expect([world.ready('n1'), world.ready('n2'), world.ready('n3')]).toEqual([
      'Unknown',
      'True',
      'Unknown',
    ]);
  });

  it('treats a recreated node as a new node', () => {
    const world = createThreeNodes();
    world.postStatus('True', 'n2', 'n3');
    world.monitor(40);
    world.cluster.server.delete('nodes', '', 'n1');
    world.addNodes({ ready: 'True' }, 'n1');
    world.monitor(55);
    expect(world.ready('n1'), 'first seen now').toBe('True');
  });

  it("doesn't spend a turn on a deleted node", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2');
    world.monitor(5);
    const [waitingNode] = ['n1', 'n2'].filter((name) => world.tainted(name).length === 0);
    world.cluster.server.delete('nodes', '', waitingNode!);
    world.postStatus('False', 'n3');
    world.monitor(15);
    expect(
      world.tainted('n3'),
      `${waitingNode} waited and is gone, n3 is not ready at 15 s, its taint at 15 s`,
    ).toEqual(['n3']);
  });

  it('continues after a rejected write and retries it on the next call', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4', 'n5', 'n6');
    world.addPod('a', 'n1');
    world.addPod('b', 'n1');
    world.monitor(0);
    world.postStatus('True', 'n4', 'n5', 'n6');
    world.monitor(10);
    for (const resource of ['nodes', 'pods'] as const)
      for (const verb of ['updateStatus', 'patch'] as const)
        world.cluster.fail({ verb, resource, nth: 1, error: serverError });
    expect(
      catchError(() => world.monitor(55)),
      'nothing is thrown',
    ).toBeUndefined();
    const unknown = () => ['n1', 'n2', 'n3'].filter((name) => world.ready(name) === 'Unknown');
    expect(unknown(), 'the other two').toHaveLength(2);
    world.monitor(56);
    expect(unknown(), 'the next call').toHaveLength(3);
    world.monitor(57);
    expect([world.podReady('a'), world.podReady('b')]).toEqual(['False', 'False']);
  });

  it('enqueues a node that is added or updated', () => {
    const world = createWorld();
    const { queue } = world.lifecycle;
    world.addNodes({ ready: 'True' }, 'n1');
    world.cluster.deliver();
    expect(queue.get(), 'a new node').toBe('n1');
    queue.done('n1');
    world.postStatus('False', 'n1');
    world.cluster.deliver();
    expect(queue.get(), 'a changed node').toBe('n1');
  });

  it("writes the NoSchedule taints in sync, but only if they've changed", () => {
    const world = createWorld();
    world.addNodes({ ready: 'False', taints: [taint('gpu', 'NoSchedule')] }, 'n1');
    world.syncNode('n1');
    expect(world.taints('n1')).toEqual(['gpu:NoSchedule', 'not-ready:NoSchedule']);
    world.cluster.takeWrites();
    world.syncNode('n1');
    expect(world.cluster.writes, 'a second sync').toEqual([]);
  });

  it('ignores a deleted node in sync, but throws if a write is rejected', () => {
    const world = createWorld();
    world.addNodes({ ready: 'False' }, 'n1');
    expect(
      catchError(() => world.syncNode('x')),
      'node gone',
    ).toBeUndefined();
    world.cluster.fail({ verb: 'update', resource: 'nodes', error: serverError });
    world.cluster.fail({ verb: 'patch', resource: 'nodes', error: serverError });
    expect(
      catchError(() => world.syncNode('n1')),
      'rejected write',
    ).toMatchObject({ code: 500 });
  });
});
