import {
  ApiError,
  type Client,
  keyOf,
  type Pod,
  type Stored,
  splitKey,
  type Volume,
} from 'course/kit';
import {
  findObject,
  findOwnerError,
  getVolumeClaimName,
  isEphemeralClaim,
  newControllerRef,
  onAnyChange,
} from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

const resource = 'persistentvolumeclaims';

/**
 * Creates a claim for each of a Pod's generic ephemeral volumes. The Pod owns it, so the garbage
 * collector deletes it with the Pod.
 * Upstream: kubernetes pkg/controller/volume/ephemeral/controller.go.
 */
export const component = defineController({
  name: 'ephemeral volume controller',
  parts: [],
  // Runs after the controllers that create Pods, and before the volume binder.
  rank: 27,
  queueName: 'ephemeral_volume',
  role: controllerRole(
    'ephemeral-volume-controller',
    allow(readVerbs, '', 'pods'),
    allow([...readVerbs, 'create'], '', resource),
  ),
  start({ client, events, queue, informer }) {
    const pods = informer('pods');
    onAnyChange(pods, (pod) => {
      if (listEphemeralVolumes(pod).length > 0) queue.add(keyOf(pod));
    });
    onAnyChange(informer(resource), ({ metadata }) => {
      for (const pod of pods.list(metadata.namespace)) {
        if (isEphemeralClaim(pod, metadata.name)) queue.add(keyOf(pod));
      }
    });
    const sync = (key: string): undefined => {
      const { namespace, name } = splitKey(key);
      const pod = findObject(client, 'pods', namespace, name);
      if (!pod || pod.metadata.deletionTimestamp) return;
      for (const volume of listEphemeralVolumes(pod)) {
        const warn = (message: string) =>
          events.event(
            pod,
            'Warning',
            'FailedBinding',
            `ephemeral volume ${volume.name}: ${message}`,
          );
        ensureClaim(client, pod, volume, warn);
      }
    };
    return { controller: { sync } };
  },
});

function listEphemeralVolumes({ spec }: Pod): Volume[] {
  return (spec?.volumes ?? []).filter(({ ephemeral }) => ephemeral?.volumeClaimTemplate);
}

/** Throws if the claim is rejected, so that the sync is retried. */
function ensureClaim(
  client: Client,
  pod: Stored<Pod>,
  volume: Volume,
  warn: (message: string) => void,
): void {
  const { namespace = '' } = pod.metadata;
  const name = getVolumeClaimName(pod, volume)!;
  const existing = findObject(client, resource, namespace, name);
  const ownerError = existing && findOwnerError(pod, existing);
  if (ownerError) warn(ownerError);
  if (existing) return;
  const { metadata, spec } = volume.ephemeral!.volumeClaimTemplate!;
  const ownerReferences = [newControllerRef(pod)];
  try {
    client.create(resource, { metadata: { ...metadata, namespace, name, ownerReferences }, spec });
  } catch (error) {
    if (error instanceof ApiError) warn(`create PVC ${name}: ${error.message}`);
    throw error;
  }
}
