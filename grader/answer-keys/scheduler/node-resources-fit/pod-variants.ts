import type { ContainerStatus, Pod } from 'course/kit';

const exitedStatus = (name: string): ContainerStatus => ({
  name,
  state: { terminated: { exitCode: 0 } },
  ready: false,
  restartCount: 0,
  image: name,
  imageID: name,
});

const ownedBy = (kind: string) => ({
  ownerReferences: [{ kind, name: 'owner', apiVersion: 'apps/v1', uid: 'u1', controller: true }],
});

/** Fields that real Pods have. None of them affects what a Pod requests or whether it counts. */
const variants: Record<string, { metadata?: object; spec?: object; status?: Pod['status'] }> = {
  'that is running': { status: { phase: 'Running' } },
  'that has not started': { status: { phase: 'Pending' } },
  'that is being deleted': { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } },
  'whose init container has exited': { status: { initContainerStatuses: [exitedStatus('init')] } },
  'whose container has exited': { status: { containerStatuses: [exitedStatus('c')] } },
  'owned by a Job': { metadata: ownedBy('Job'), spec: { restartPolicy: 'Never' } },
  'owned by a DaemonSet': { metadata: ownedBy('DaemonSet') },
  'in kube-system': { metadata: { namespace: 'kube-system' } },
  'that a kubelet started from a file': {
    metadata: { annotations: { 'kubernetes.io/config.mirror': 'a1' } },
  },
  'that uses the host network': { spec: { hostNetwork: true } },
  'with a low priority': { spec: { priority: -10 } },
  'with the highest priority': {
    spec: { priority: 2_000_001_000, priorityClassName: 'system-node-critical' },
  },
};

/** Returns every variant of a Pod, each with a description such as `owned by a Job`. */
export function podVariants(base: Pod): [description: string, pod: Pod][] {
  return Object.entries(variants).map(([description, overrides]) => [
    description,
    { ...overrides, spec: { ...overrides.spec, ...base.spec! } } as Pod,
  ]);
}
