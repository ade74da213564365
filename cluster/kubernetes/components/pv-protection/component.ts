import { keyOf } from 'course/kit';
import { findObject, onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { createProtectionController } from '../protection-controller.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { setFinalizer } from '../set-finalizer.ts';

const resource = 'persistentvolumes';

/**
 * A volume that is deleted stays until its claim is gone. The real controller asks for its phase instead, which the volume
 * controller of this course does not write before it deletes a volume.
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
  tells: {},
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
      setProtected: (volume, stays) =>
        setFinalizer(client, resource, volume, 'kubernetes.io/pv-protection', stays),
    });
    return { controller };
  },
});
