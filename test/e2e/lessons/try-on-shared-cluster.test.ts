import { afterAll, describe, expect, it } from 'vitest';
import { defineSample } from '../../support/nightly.ts';
import { LessonCluster } from './lesson-cluster.ts';
import { canTry, kubectl, lessonsToTry } from './lessons-to-try.ts';

/** The lessons that every run tries. There are some from each chapter. */
const tierOf = defineSample(
  lessonsToTry.map(({ id }) => id),
  [
    'etcd/overview',
    'etcd/transactions',
    'apiserver/overview',
    'apiserver/authentication',
    'apiserver/authorization',
    'apiserver/patches',
    'apiserver/flow-control',
    'apiserver/upgrades',
    'scheduler/taints-and-tolerations',
    'scheduler/pod-affinity-and-spread',
    'scheduler/preemption',
    'controllers/overview',
    'controllers/replicasets',
    'controllers/jobs',
    'controllers/statefulsets',
    'kubelet/overview',
    'kubelet/pod-status',
    'kubelet/containers',
    'kubelet/mounts',
    'proxy/endpointslices',
    'addons/overview',
    'addons/ingress',
    'addons/packages',
    'addons/several-clusters',
    'addons/the-real-one',
  ],
);

// The lessons share one cluster, as a reader's do.
describe('commands print what the lesson says', () => {
  let cluster: LessonCluster | undefined;
  const closeCluster = () => {
    cluster?.close();
    cluster = undefined;
  };
  afterAll(closeCluster);

  for (const lesson of lessonsToTry)
    it.runIf(canTry(lesson))(lesson.id, tierOf(lesson.id), async ({ onTestFailed }) => {
      // A lesson that stops halfway may leave the cluster broken.
      onTestFailed(closeCluster);
      cluster ??= new LessonCluster(kubectl);
      for (const steps of lesson.fences) expect(await cluster.runSteps(steps)).toBeNull();
      expect(await cluster.reset()).toBeNull();
    });
});
