import { afterAll, describe, expect, it } from 'vitest';
import { nightlyUnless } from '../../support/nightly.ts';
import { LessonCluster } from './lesson-cluster.ts';
import { canTry, kubectl, lessonsToTry } from './lessons-to-try.ts';

/** Each group of chapters has its own test file, so that the groups can run in parallel. */
type ChapterGroup = 'control plane' | 'nodes' | 'add-ons';

/** This lesson keeps the processor busy for a minute, so that the autoscaler reacts. */
const busyLesson = 'addons/autoscaling';

/**
 * Defines a test for each lesson in a group. The lessons share one cluster, as a reader's do. Every
 * other one runs nightly.
 */
export function tryOnSharedCluster(group: ChapterGroup): void {
  describe('commands print what the lesson says', () => {
    let cluster: LessonCluster | undefined;
    const closeCluster = () => {
      cluster?.close();
      cluster = undefined;
    };
    afterAll(closeCluster);

    const lessons = lessonsToTry.filter(({ id }) => getGroup(id) === group);
    for (const [index, lesson] of lessons.entries())
      it.runIf(canTry(lesson))(
        lesson.id,
        nightlyUnless(index % 2 === 0 && lesson.id !== busyLesson),
        async ({ onTestFailed }) => {
          // A lesson that stops halfway may leave the cluster broken.
          onTestFailed(closeCluster);
          cluster ??= new LessonCluster(kubectl);
          for (const steps of lesson.fences) expect(await cluster.runSteps(steps)).toBeNull();
          expect(await cluster.reset()).toBeNull();
        },
      );
  });
}

function getGroup(lessonId: string): ChapterGroup {
  if (/^(etcd|apiserver|scheduler|controllers)\//.test(lessonId)) return 'control plane';
  return /^(kubelet|proxy)\//.test(lessonId) ? 'nodes' : 'add-ons';
}
