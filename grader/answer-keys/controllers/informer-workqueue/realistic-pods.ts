import type { Pod, Stored } from 'course/kit';
import { createPod } from './fake-server.ts';

/** Builds a realistic Pod with an owner, labels, annotations, a spec and a status. */
export function createRunningPod(key: string, revision: number): Stored<Pod> {
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'u0' };
  return {
    metadata: {
      ...createPod(key, revision, 'u1').metadata,
      generation: 1,
      labels: { app: 'web' },
      annotations: { team: 'shop' },
      ownerReferences: [{ ...owner, controller: true }],
    },
    spec: { containers: [{ name: 'web' }] },
    status: { phase: 'Running' },
  };
}

/** Builds a terminating Pod. It still exists until a watch event or a list says otherwise. */
export function createTerminatingPod(key: string, revision: number): Stored<Pod> {
  const pod = createRunningPod(key, revision);
  const deletion = { deletionTimestamp: '2025-01-01T00:00:30Z', finalizers: ['example.com/logs'] };
  return { ...pod, metadata: { ...pod.metadata, ...deletion }, status: { phase: 'Succeeded' } };
}
