import type { Pod } from 'course/kit';

const daemonSet = {
  kind: 'DaemonSet',
  name: 'logs',
  apiVersion: 'apps/v1',
  uid: 'u1',
  controller: true,
};

/** Fields that real Pods have. None of them affects how important a Pod is. */
const variants: Record<string, { metadata?: object; spec?: object; status?: Pod['status'] }> = {
  'in another namespace': { metadata: { namespace: 'dev' } },
  'in kube-system': { metadata: { namespace: 'kube-system' } },
  'owned by a DaemonSet': { metadata: { ownerReferences: [daemonSet] } },
  'that never preempts others': { spec: { preemptionPolicy: 'Never' } },
  'that is being deleted': { metadata: { deletionTimestamp: '2026-01-01T10:00:00Z' } },
  'that has not started': { status: { phase: 'Pending' } },
  'that is not ready': {
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] },
  },
};

/** Returns every variant of a Pod, each with a description such as `owned by a DaemonSet`. */
export function podVariants({ metadata, spec, status }: Pod): [description: string, pod: Pod][] {
  return Object.entries(variants).map(([description, overrides]) => [
    description,
    {
      metadata: { ...metadata, ...overrides.metadata },
      spec: { ...spec!, ...overrides.spec },
      ...((status ?? overrides.status) && { status: { ...overrides.status, ...status } }),
    },
  ]);
}
