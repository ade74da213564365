import { claimsOf, keyOf, type PersistentVolumeClaim, type Pod, type Stored } from 'course/kit';
import { findOwnerError, isEphemeralClaim, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { createProtectionController } from '../protection-controller.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { setFinalizer } from '../set-finalizer.ts';

const resource = 'persistentvolumeclaims';

/**
 * Keeps a deleted claim until no Pod uses it, including finished Pods.
 * Upstream: kubernetes pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
 */
export const component = defineController({
  name: 'claim protection',
  parts: [],
  // Runs before the StatefulSet controller, which recreates missing claims.
  rank: 23,
  queueName: 'pvcprotection',
  role: controllerRole(
    'pvc-protection-controller',
    allow([...readVerbs, 'patch', 'update'], '', resource),
    allow(readVerbs, '', 'pods'),
  ),
  start({ client, queue, informer }) {
    const claims = informer(resource);
    onAnyChange(claims, (claim) => queue.add(keyOf(claim)));
    onAnyChange(informer('pods'), (pod) => {
      const { namespace } = pod.metadata;
      for (const name of claimsOf(pod)) queue.add(keyOf({ metadata: { namespace, name } }));
    });
    const controller = createProtectionController({
      find: (namespace, name) => claims.get(namespace, name),
      isUsed: (claim) =>
        client.list('pods', claim.metadata.namespace).items.some((pod) => usesClaim(pod, claim)),
      setProtected: (claim, isProtected) =>
        setFinalizer(client, resource, claim, 'kubernetes.io/pvc-protection', isProtected),
    });
    return { controller };
  },
});

function usesClaim(pod: Stored<Pod>, claim: Stored<PersistentVolumeClaim>): boolean {
  const { name } = claim.metadata;
  if (!pod.spec?.nodeName || !claimsOf(pod).includes(name)) return false;
  // In a foreground deletion, a stopped Pod waits for the claim that it owns.
  const hasStopped = pod.metadata.deletionGracePeriodSeconds === 0;
  return !(hasStopped && isEphemeralClaim(pod, name)) && !findOwnerError(pod, claim);
}
