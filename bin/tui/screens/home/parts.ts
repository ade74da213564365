import type { ConformanceScore, ExerciseItem, OutlineItem } from '../../ports.ts';
import { type ItemStatus, itemsOf, type ScreenContext, standingOf } from '../../session/world.ts';

/** The parts of the cluster that the maps show, with names that fit them. */
export const partNames: Readonly<Record<string, string>> = {
  apiserver: 'kube-apiserver',
  etcd: 'etcd',
  scheduler: 'kube-scheduler',
  controllers: 'controller-manager',
  kubelet: 'kubelet',
  proxy: 'kube-proxy',
  addons: 'add-ons',
};

/** How the maps tell what the cluster did right when it was checked last. */
export function scoreText({ passed, all }: ConformanceScore): string {
  return `${passed} of ${all} official tests`;
}

/** The exercises that build a part. */
export function exercisesIn(
  context: Pick<ScreenContext, 'outline'>,
  component: string,
): ExerciseItem[] {
  return itemsOf(context.outline).filter(
    (item): item is ExerciseItem =>
      item.kind === 'exercise' && item.exercise.component === component,
  );
}

/** How far a part is built. */
export function partStanding(
  exercises: readonly OutlineItem[],
  context: Pick<ScreenContext, 'progress'>,
): ItemStatus {
  const standings = exercises.map((item) => standingOf(item, context.progress));
  if (standings.length > 0 && standings.every((each) => each === 'done')) return 'done';
  return standings.some((each) => each !== 'open') ? 'begun' : 'open';
}
