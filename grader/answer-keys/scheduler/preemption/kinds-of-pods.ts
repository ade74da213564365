import type { Pod } from 'course/kit';

const daemonSet = {
  kind: 'DaemonSet',
  name: 'logs',
  apiVersion: 'apps/v1',
  uid: 'u1',
  controller: true,
};

/** What real Pods say about themselves. None of it makes a Pod more or less important. */
const kinds: Record<string, { metadata?: object; spec?: object; status?: Pod['status'] }> = {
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

/** The same Pod in many kinds, each with its words, such as `of a DaemonSet`. */
export function listKindsOf({ metadata, spec, status }: Pod): [words: string, pod: Pod][] {
  return Object.entries(kinds).map(([words, more]) => [
    words,
    {
      metadata: { ...metadata, ...more.metadata },
      spec: { ...spec!, ...more.spec },
      ...((status ?? more.status) && { status: { ...more.status, ...status } }),
    },
  ]);
}
