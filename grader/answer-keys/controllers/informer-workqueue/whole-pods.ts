import type { Pod, Stored } from 'course/kit';
import { createPod } from './fake-server.ts';

/** A Pod as a cluster has it: with an owner, labels, annotations, a spec and a status. */
export function makeRunningPod(key: string, revision: number): Stored<Pod> {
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

/** The same Pod at its end. It is being deleted, but it exists until an event or a list says otherwise. */
export function makeEndingPod(key: string, revision: number): Stored<Pod> {
  const pod = makeRunningPod(key, revision);
  const ending = { deletionTimestamp: '2025-01-01T00:00:30Z', finalizers: ['example.com/logs'] };
  return { ...pod, metadata: { ...pod.metadata, ...ending }, status: { phase: 'Succeeded' } };
}
