import { claimsOf } from 'course/kit';
import { onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { provisioners } from '../../objects/provisioners.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { tellClaim, tellVolume } from './tell-volumes.ts';

export const component = defineController({
  name: 'volume controller',
  parts: ['controllers/pv-binder'],
  rank: 28,
  queueName: 'claims',
  role: controllerRole(
    'persistent-volume-binder',
    allow([...readVerbs, 'create', 'delete', 'update'], '', 'persistentvolumes'),
    allow([...readVerbs, 'update'], '', 'persistentvolumeclaims'),
    allow(['update'], '', 'persistentvolumes/status', 'persistentvolumeclaims/status'),
    allow(readVerbs, '', 'pods'),
    allow(readVerbs, 'storage.k8s.io', 'storageclasses'),
  ),
  tells: { persistentvolumes: tellVolume, persistentvolumeclaims: tellClaim },
  start({ parts, client, events, queue, informer }) {
    // Each can be what another one waits for, so they are looked at together.
    const look = () => queue.add('all');
    onAnyChange(informer('persistentvolumeclaims'), look);
    onAnyChange(informer('persistentvolumes'), look);
    onAnyChange(informer('storageclasses'), look);
    onAnyChange(informer('pods'), (pod) => {
      if (claimsOf(pod).length > 0) look();
    });
    const { VolumeBinder } = parts['controllers/pv-binder'];
    // A VolumeBinder hands all of it on to its VolumeControl.
    const given = { client, events, provisioners };
    return { controller: new VolumeBinder(given) };
  },
});
