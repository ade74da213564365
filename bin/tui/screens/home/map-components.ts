import { itemsOf } from '../../../../learner/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import type { ConformanceScore, ExerciseItem, OutlineItem } from '../../ports.ts';
import {
  getItemStatus,
  getTotals,
  type ItemStatus,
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
  addons: msg('add-ons'),
};

/** Returns a component's translated name, or '' if it isn't on the map. */
export function componentName(id: string): string {
  return t(componentNames[id] ?? '');
}

/** Formats the latest score from `cluster check`. */
export function formatConformanceScore({ passed, all }: ConformanceScore): string {
  return t('{passed} of {all} cluster checks', { passed, all });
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

/** Formats how many of the exercises pass, such as `2/5`, or returns '' if there are none. */
export function formatPassedCount(
  exercises: readonly OutlineItem[],
  { progress }: Pick<ScreenContext, 'progress'>,
): string {
  return exercises.length > 0 ? `${getTotals(exercises, progress).passed}/${exercises.length}` : '';
}
