import type { DeploymentStatus, PodTemplateSpec } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
  progressing,
  type ReplicaSetOptions,
  startMs,
} from './objects.ts';
import {
  DeploymentController,
  deploymentStatus,
  fencePosts,
  findNewReplicaSet,
  newReplicaSetSize,
  oldReplicaSetSizes,
  resizedSizes,
  setsToDelete,
} from './reference.ts';
import * as upstream from './upstream-cases.ts';
import { podOwnedBy, World } from './world.ts';

function formatTitle([file, test, description]: upstream.Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}

function progressingReason({ conditions = [] }: DeploymentStatus): string | undefined {
  return conditions.find(({ type }) => type === 'Progressing')?.reason;
}

describe('the reference solution passes the upstream Kubernetes tests', () => {
  for (const { origin, expected, ...options } of upstream.fencePostCases)
    it(formatTitle(origin), () => {
      const { maxSurge, maxUnavailable } = fencePosts(createDeployment(options));
      expect([maxSurge, maxUnavailable]).toEqual(expected);
    });

  it('deployment_util_test.go TestMaxUnavailable: is 0 for the Recreate strategy', () => {
    expect(fencePosts(createDeployment({ recreate: true })).maxUnavailable).toBe(0);
  });

  for (const { origin, old, newSet, expected, ...options } of upstream.newSizeCases)
    it(formatTitle(origin), () => {
      expect(
        newReplicaSetSize(createDeployment(options), createReplicaSet('new', newSet), [
          createReplicaSet('old', old),
        ]),
      ).toBe(expected);
    });

  for (const { origin, replicas, unavailable, old, newSet, expected } of upstream.oldSizeCases)
    it(formatTitle(origin), () => {
      const deployment = createDeployment({ replicas, surge: 0, unavailable });
      const [older, newer] = [
        createReplicaSet('old', old[0]),
        createReplicaSet('new', newSet[0]),
      ].map((entry, i) => ({
        ...entry,
        status: { replicas: 0, availableReplicas: [old, newSet][i]![1] },
      }));
      const sizes = oldReplicaSetSizes(deployment, newer!, [older!]);
      expect(sizes.old ?? old[0]).toBe(expected);
    });

  for (const { origin, was, is, sets, desired = {} } of upstream.resizeCases)
    it(formatTitle(origin), () => {
      const replicaSets = sets.map((entry, i) => {
        if (!entry) return undefined;
        const replicas = desired[entry[0]] ?? was[0];
        const annotated = { desired: replicas, max: replicas + was[1] };
        return createReplicaSet(entry[0], entry[1], { ...annotated, available: 0, at: 10 - i });
      });
      const [newSet, ...olds] = replicaSets;
      const deployment = createDeployment({ replicas: is[0], surge: is[1], unavailable: 0 });
      const sizes = resizedSizes(
        deployment,
        newSet,
        olds.flatMap((entry) => entry ?? []),
      );
      for (const entry of sets)
        if (entry) expect(sizes[entry[0]] ?? entry[1], entry[0]).toBe(entry[2]);
    });

  for (const { origin, templates, same } of upstream.templateCases)
    it(formatTitle(origin), () => {
      const [first, second] = templates.map(
        ([name, labels, annotations]): PodTemplateSpec => ({
          metadata: { name, labels, ...(annotations && { annotations }) },
        }),
      );
      for (const [setTemplate, deploymentTemplate] of [
        [first, second],
        [second, first],
      ]) {
        const onlySet = { spec: { selector: {}, template: setTemplate! } };
        const found = findNewReplicaSet(createDeployment({ template: deploymentTemplate! }), [
          onlySet,
        ]);
        expect(found).toBe(same ? onlySet : undefined);
      }
    });

  for (const { origin, sets, expected } of upstream.findNewCases)
    it(formatTitle(origin), () => {
      const replicaSets = sets.map(([name, image, at]) => createReplicaSet(name, 1, { image, at }));
      const template = createReplicaSet('x', 1, { image: 'nginx' }).spec!.template!;
      expect(findNewReplicaSet(createDeployment({ template }), replicaSets)?.metadata?.name).toBe(
        expected,
      );
    });

  for (const { origin, olds, limit, expected } of upstream.historyCases)
    it(formatTitle(origin), () => {
      const replicaSets = olds.map(({ size = 0, running = 0, revision, isTerminating }, at) => {
        const options: ReplicaSetOptions = {
          running,
          available: 0,
          at,
          ...(revision && { revision }),
        };
        const entry = createReplicaSet(`foo-${at + 1}`, size, options);
        const deletionTimestamp = '2025-01-01T00:00:00Z';
        return isTerminating
          ? { ...entry, metadata: { ...entry.metadata, deletionTimestamp } }
          : entry;
      });
      const names = setsToDelete(
        createDeployment({ revisionHistoryLimit: limit }),
        replicaSets,
      ).sort();
      expect(typeof expected === 'number' ? names.length : names).toEqual(expected);
    });

  for (const { origin, counts, expected } of upstream.completeCases)
    it(formatTitle(origin), () => {
      const [replicas, current, updated, available] = counts;
      const newSet = createReplicaSet('new', updated, { available });
      const old = createReplicaSet('old', current - updated, { available: 0 });
      const status = deploymentStatus(createDeployment({ replicas }), newSet, [old], startMs);
      expect(progressingReason(status) === 'NewReplicaSetAvailable').toBe(expected);
    });

  for (const { origin, before, now, expected } of upstream.progressCases)
    it(formatTitle(origin), () => {
      const [replicas, updatedReplicas, readyReplicas, availableReplicas] = before;
      const conditions = [progressing('True', 'Before')];
      const status = { conditions, replicas, updatedReplicas, readyReplicas, availableReplicas };
      const [current, updated, ready, available] = now;
      const newSet = createReplicaSet('new', updated, { ready, available });
      const old = createReplicaSet('old', current - updated, { available: 0 });
      const after = deploymentStatus(
        { ...createDeployment({ replicas: 99 }), status },
        newSet,
        [old],
        startMs,
      );
      expect(progressingReason(after)).toBe(expected ? 'ReplicaSetUpdated' : 'Before');
    });

  for (const { origin, reason, elapsedSeconds, expected } of upstream.deadlineCases)
    it(formatTitle(origin), () => {
      const status = { conditions: [progressing('True', reason)] };
      const deployment = { ...createDeployment({ progressDeadlineSeconds: 10 }), status };
      const after = deploymentStatus(deployment, undefined, [], startMs + elapsedSeconds * 1000);
      expect(progressingReason(after)).toBe(expected ? 'ProgressDeadlineExceeded' : reason);
    });

  for (const { origin, available, condition, elapsedSeconds, expected } of upstream.requeueCases)
    it(formatTitle(origin), () => {
      const options: DeploymentOptions = {
        replicas: 3,
        surge: 0,
        unavailable: 0,
        progressDeadlineSeconds: 60,
      };
      const counts = { replicas: 3, updatedReplicas: 3 };
      const status = {
        ...counts,
        readyReplicas: available,
        availableReplicas: available,
        conditions: [progressing(condition[0], condition[1], -elapsedSeconds)],
      };
      const sets = [createReplicaSet('new', 3, { available, image: 'v2', revision: 1 })];
      const world = new World(options, sets, { status, ControllerClass: DeploymentController });
      const { requeueAfterMs } = world.sync() ?? {};
      // Upstream's enqueueAfter adds one second.
      expect(requeueAfterMs).toBe(expected === null ? undefined : (expected + 1) * 1000);
    });

  for (const { origin, running, pods, waits } of upstream.recreateCases)
    it(formatTitle(origin), () => {
      const olds = running.map((entry, i) =>
        createReplicaSet(`old-${i}`, 0, { running: entry, available: 0 }),
      );
      const world = new World({ replicas: 1, recreate: true }, olds, {
        ControllerClass: DeploymentController,
      });
      for (const [i, phases] of pods.entries())
        for (const [n, phase] of phases.entries())
          world.cluster.server.place('pods', podOwnedBy(`pod-${i}-${n}`, `old-${i}`, phase));
      expect(world.step().length).toBe(waits ? 0 : 1);
    });

  it('recreate_test.go TestScaleDownOldReplicaSets: scales down the old ReplicaSet first', () => {
    const world = new World({ replicas: 3, recreate: true }, [createReplicaSet('old', 3)], {
      ControllerClass: DeploymentController,
    });
    expect(world.step()).toEqual(['old gets size 0']);
  });
});
