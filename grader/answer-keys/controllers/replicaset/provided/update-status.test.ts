import { apiResources, conflict } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createReplicaSet,
  ownedPod,
  secondsAgo,
  serverError,
  unexpectedError,
} from '../objects.ts';
import type { World } from '../world.ts';
import { createReferenceWorld } from './reference-world.ts';

describe('updating the status', () => {
  const takeStatusWriteCount = (world: World) =>
    world.cluster.takeWrites().filter(({ verb }) => verb === 'updateStatus').length;

  it('writes the status only when it has changed', () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1, { metadata: { generation: 1 } })],
      pods: [ownedPod('a')],
    });
    world.sync();
    world.expect(world.status()).toMatchObject({ replicas: 1, observedGeneration: 1 });
    world.expect(takeStatusWriteCount(world)).toBe(1);
    world.cluster.deliver();
    world.sync();
    world.expect(takeStatusWriteCount(world), 'A second sync').toBe(0);
  });

  it('writes a new generation even if the counts are unchanged', () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1, { metadata: { generation: 1 } })],
      pods: [ownedPod('a')],
    });
    world.sync();
    world.server.update('replicasets', createReplicaSet(1, { spec: { minReadySeconds: 5 } }));
    world.cluster.deliver();
    world.sync();
    world.expect(world.status()?.observedGeneration).toBe(2);
  });

  it('adds and removes ReplicaFailure even if the counts are unchanged', () => {
    const counts = { fullyLabeledReplicas: 0, readyReplicas: 0, availableReplicas: 0 };
    const status = { replicas: 0, ...counts, observedGeneration: 1 };
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1, { metadata: { generation: 1 }, status })],
    });
    const conditions = () => world.status()?.conditions?.map(({ type }) => type) ?? [];
    world.fail({ verb: 'create', resource: 'pods', error: serverError });
    world.sync();
    world
      .expect(conditions(), 'The conditions after a rejected create')
      .toEqual(['ReplicaFailure']);
    world.cluster.heal();
    world.cluster.deliver();
    world.sync();
    world.expect(conditions(), 'The conditions when creating works again').toEqual([]);
  });

  it('rereads the ReplicaSet after a conflict and writes the same status', () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1)],
      pods: [ownedPod('a')],
    });
    world.server.update(
      'replicasets',
      createReplicaSet(7, { metadata: { labels: { new: 'yes' } } }),
    );
    world.expect(world.sync()).toEqual({ result: undefined });
    world.expect(takeStatusWriteCount(world)).toBe(2);
    world.expect(world.status()?.replicas).toBe(1);
    const { metadata, spec } = world.server.get('replicasets', 'default', 'web');
    expect([metadata.labels, spec?.replicas]).toEqual([{ new: 'yes' }, 7]);
  });

  it('retries once after any other API error', () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1)],
      pods: [ownedPod('a')],
    });
    world.fail({ verb: 'updateStatus', resource: 'replicasets', nth: 1, error: serverError });
    world.expect(world.sync()).toEqual({ result: undefined });
    world.expect(takeStatusWriteCount(world)).toBe(2);
    world.expect(world.status()?.replicas).toBe(1);
  });

  it('gives up until the next sync after a second rejection', () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1)],
      pods: [ownedPod('a')],
    });
    const error = conflict(apiResources.replicasets, 'web');
    world.fail({ verb: 'updateStatus', resource: 'replicasets', error });
    world.expect(world.sync()).toEqual({ refused: error });
    world.expect(takeStatusWriteCount(world)).toBe(2);
  });

  it("clears the expectations of a ReplicaSet that isn't in the cache", () => {
    const world = createReferenceWorld({ pods: [ownedPod('a')] });
    world.expectations.expectCreations('default/web', 1);
    world.expect(world.sync()).toEqual({ result: undefined });
    world.expect(world.expectations.satisfied('default/web'), 'Satisfied').toBe(true);
    world.expect(world.cluster.writes).toEqual([]);
  });

  it('requeues for the time when a ready Pod becomes available', () => {
    const slow = createReplicaSet(1, { spec: { minReadySeconds: 10 } });
    const world = createReferenceWorld({
      replicaSets: [slow],
      pods: [ownedPod('a', { ready: secondsAgo(0) })],
    });
    const outcome = world.sync();
    const delayMs = 'result' in outcome ? (outcome.result?.requeueAfterMs ?? 0) : 0;
    expect(delayMs, 'requeueAfterMs').toBeGreaterThan(0);
    expect(delayMs, 'requeueAfterMs').toBeLessThanOrEqual(11_000);
    world.cluster.deliver();
    world.cluster.clock.advance(delayMs);
    world.expect(world.sync(), `${delayMs} ms later`).toEqual({ result: undefined });
    world.expect(world.status()?.availableReplicas).toBe(1);
  });

  it("doesn't requeue when no Pod is ready or all are available", () => {
    const spec = { minReadySeconds: 10 };
    const unready = createReferenceWorld({
      replicaSets: [createReplicaSet(1, { spec })],
      pods: [ownedPod('a')],
    });
    unready.expect(unready.sync()).toEqual({ result: undefined });
    const pods = [ownedPod('a', { ready: secondsAgo(60) })];
    const available = createReferenceWorld({ replicaSets: [createReplicaSet(1, { spec })], pods });
    available.expect(available.sync()).toEqual({
      result: undefined,
    });
  });

  it("rethrows an error that isn't an ApiError", () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(0, { metadata: { generation: 1 } })],
    });
    world.fail({ verb: 'updateStatus', resource: 'replicasets', nth: 1, error: unexpectedError });
    expect(() => world.sync()).toThrow('a bug');
  });
});
