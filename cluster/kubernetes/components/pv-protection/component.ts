import { keyOf } from 'course/kit';
import { findObject, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { createProtectionController } from '../protection-controller.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { setFinalizer } from '../set-finalizer.ts';

const resource = 'persistentvolumes';

/**
 * Keeps a deleted volume until its claim is gone. The real controller checks the volume's phase
 * instead, but this course's volume controller doesn't update the phase before deleting a volume.
 * Upstream: kubernetes pkg/controller/volume/pvprotection/pv_protection_controller.go.
 */
export const component = defineController({
  name: 'volume protection',
  parts: [],
  rank: 29,
  queueName: 'pvprotection',
  role: controllerRole(
    'pv-protection-controller',
    allow([...readVerbs, 'patch', 'update'], '', resource),
    allow(readVerbs, '', 'persistentvolumeclaims'),
  ),
  start({ client, queue, informer }) {
    const volumes = informer(resource);
    onAnyChange(volumes, (volume) => queue.add(keyOf(volume)));
    onAnyChange(informer('persistentvolumeclaims'), ({ spec }) => {
      if (spec?.volumeName) queue.add(keyOf({ metadata: { name: spec.volumeName } }));
    });
    const controller = createProtectionController({
      find: (_, name) => volumes.get('', name),
      isUsed({ spec }) {
        const { namespace = '', name = '', uid } = spec?.claimRef ?? {};
        if (!uid) return false;
        return findObject(client, 'persistentvolumeclaims', namespace, name)?.metadata.uid === uid;
      },
      setProtected: (volume, isProtected) =>
        setFinalizer(client, resource, volume, 'kubernetes.io/pv-protection', isProtected),
    });
    return { controller };
  },
});
