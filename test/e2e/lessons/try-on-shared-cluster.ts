import { afterAll, describe, expect, it } from 'vitest';
import { defineSample } from '../../support/nightly.ts';
import { LessonCluster } from './lesson-cluster.ts';
import { canTry, kubectl, lessonsToTry } from './lessons-to-try.ts';

/** Each group of chapters has its own test file, so that the groups can run in parallel. */
type ChapterGroup = 'control plane' | 'nodes' | 'add-ons';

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

/** Defines a test for each lesson in a group. The lessons share one cluster, as a reader's do. */
export function tryOnSharedCluster(group: ChapterGroup): void {
  describe('commands print what the lesson says', () => {
    let cluster: LessonCluster | undefined;
    const closeCluster = () => {
      cluster?.close();
      cluster = undefined;
    };
    afterAll(closeCluster);

    const lessons = lessonsToTry.filter(({ id }) => getGroup(id) === group);
    for (const lesson of lessons)
      it.runIf(canTry(lesson))(lesson.id, tierOf(lesson.id), async ({ onTestFailed }) => {
        // A lesson that stops halfway may leave the cluster broken.
        onTestFailed(closeCluster);
        cluster ??= new LessonCluster(kubectl);
        for (const steps of lesson.fences) expect(await cluster.runSteps(steps)).toBeNull();
        expect(await cluster.reset()).toBeNull();
      });
  });
}

function getGroup(lessonId: string): ChapterGroup {
  if (/^(etcd|apiserver|scheduler|controllers)\//.test(lessonId)) return 'control plane';
  return /^(kubelet|proxy)\//.test(lessonId) ? 'nodes' : 'add-ons';
}
