/** One part of the cluster, or `start` and `course` for what belongs to none. */
export interface Component {
  /** Name of its folder below lessons/ and exercises/. */
  readonly id: string;
  readonly title: string;
}

/** The component that is no part of the cluster, although it has an exercise. */
export const warmUp = 'start';

/** The components in teaching order. */
export const components: readonly Component[] = [
  { id: warmUp, title: 'Warm-up' },
  { id: 'course', title: 'The whole picture' },
  { id: 'etcd', title: 'etcd' },
  { id: 'apiserver', title: 'kube-apiserver' },
  { id: 'scheduler', title: 'kube-scheduler' },
  { id: 'controllers', title: 'kube-controller-manager' },
  { id: 'kubelet', title: 'kubelet' },
  { id: 'proxy', title: 'kube-proxy and service discovery' },
  { id: 'addons', title: 'Add-ons' },
];

/** Place of a component in the course; -1 when there is no such component. */
export function componentPlace(id: string): number {
  return components.findIndex((component) => component.id === id);
}
