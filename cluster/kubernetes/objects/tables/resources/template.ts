import type { KubernetesObject, LabelSelector, PodSpec } from 'course/kit';
import { type Column, textColumn, wideColumns } from '../column.ts';
import { tellSelector } from './selector-text.ts';

/** What makes Pods from a template. */
interface Workload extends KubernetesObject {
  spec?: { template?: { spec?: PodSpec }; selector?: LabelSelector };
}

/** Names and images of the containers of a Pod that will be. */
export function containerColumns<T extends object>(
  findPod: (workload: T) => PodSpec | undefined,
): Column<T>[] {
  const list = (field: 'name' | 'image') => (workload: T) =>
    findPod(workload)
      ?.containers?.map((container) => container[field] ?? '')
      .join(',');
  return [textColumn('Containers', list('name')), textColumn('Images', list('image'))];
}

/** The containers of a workload, for `-o wide`. */
export const templateColumns: readonly Column<Workload>[] = wideColumns(
  ...containerColumns<Workload>(({ spec }) => spec?.template?.spec),
);

/** By which labels a workload knows its Pods, for `-o wide`. `nothing`: what stands for a selector without any. */
export function selectorColumn<T extends object>(
  findSelector: (workload: T) => LabelSelector | undefined,
  nothing = '<none>',
): Column<T> {
  const toCell = (workload: T) => tellSelector(findSelector(workload)) || nothing;
  return { ...textColumn('Selector', toCell), priority: 1 };
}
