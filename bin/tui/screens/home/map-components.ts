import type { ConformanceScore, ExerciseItem, OutlineItem } from '../../ports.ts';
import {
  getItemStatus,
  type ItemStatus,
  itemsOf,
  type ScreenContext,
} from '../../session/screen-context.ts';

/** The components that the maps show, with names short enough to fit. */
export const componentNames: Readonly<Record<string, string>> = {
  apiserver: 'kube-apiserver',
  etcd: 'etcd',
  scheduler: 'kube-scheduler',
  controllers: 'controller-manager',
  kubelet: 'kubelet',
  proxy: 'kube-proxy',
  addons: 'add-ons',
};

/** Formats the cluster's latest conformance test score. */
export function formatConformanceScore({ passed, all }: ConformanceScore): string {
  return `${passed} of ${all} official tests`;
}

/** Returns a component's exercises. */
export function exercisesIn(
  context: Pick<ScreenContext, 'outline'>,
  component: string,
): ExerciseItem[] {
  return itemsOf(context.outline).filter(
    (item): item is ExerciseItem =>
      item.kind === 'exercise' && item.exercise.component === component,
  );
}

/** Derives a component's status from its exercises. */
export function componentStatus(
  exercises: readonly OutlineItem[],
  context: Pick<ScreenContext, 'progress'>,
): ItemStatus {
  const statuses = exercises.map((item) => getItemStatus(item, context.progress));
  if (statuses.length > 0 && statuses.every((each) => each === 'done')) return 'done';
  return statuses.some((each) => each !== 'open') ? 'started' : 'open';
}
