import type { KubernetesObject, LabelSelector, PodSpec } from 'course/kit';
import { formatSelector } from '../../format-selector.ts';
import { type Column, textColumn, wideColumns } from '../column.ts';

/** An object that creates Pods from a template. */
interface Workload extends KubernetesObject {
  spec?: { template?: { spec?: PodSpec }; selector?: LabelSelector };
}

/** Creates the columns for the container names and images of a Pod template. */
export function containerColumns<T extends object>(
  getPodSpec: (workload: T) => PodSpec | undefined,
): Column<T>[] {
  const list = (field: 'name' | 'image') => (workload: T) =>
    getPodSpec(workload)
      ?.containers?.map((container) => container[field] ?? '')
      .join(',');
  return [textColumn('Containers', list('name')), textColumn('Images', list('image'))];
}

/** The container columns of a workload, shown with `-o wide`. */
export const templateColumns: readonly Column<Workload>[] = wideColumns(
  ...containerColumns<Workload>(({ spec }) => spec?.template?.spec),
);

/**
 * Creates a workload's Selector column, shown with `-o wide`. An empty selector is shown as
 * `placeholder`.
 */
export function selectorColumn<T extends object>(
  findSelector: (workload: T) => LabelSelector | undefined,
  placeholder = '<none>',
): Column<T> {
  const toCell = (workload: T) => formatSelector(findSelector(workload)) || placeholder;
  return { ...textColumn('Selector', toCell), priority: 1 };
}
