import { keyOf, splitKey } from 'course/kit';
import { onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { listClaimNames, usesDevices } from './pod-claims.ts';
import { syncClaim } from './sync-claim.ts';
import { syncPod } from './sync-pod.ts';

const group = 'resource.k8s.io';

/**
 * Creates ResourceClaims from templates, and releases claims when their Pods are done. Its queue
 * holds both `pod <key>` and `claim <key>`.
 * Upstream: kubernetes pkg/controller/resourceclaim/controller.go.
 */
export const component = defineController({
  name: 'resource claim controller',
  parts: [],
  rank: 54,
  queueName: 'resource_claim',
  role: controllerRole(
    'resource-claim-controller',
    allow(readVerbs, '', 'pods'),
    allow(['update', 'patch'], '', 'pods/status'),
    allow([...readVerbs, 'create', 'delete'], group, 'resourceclaims'),
    allow(['update', 'patch'], group, 'resourceclaims', 'resourceclaims/status'),
  ),
  start({ client, events, queue, informer }) {
    const pods = informer('pods');
    const templates = informer('resourceclaimtemplates');
    onAnyChange(pods, (pod) => {
      if (usesDevices(pod)) queue.add(`pod ${keyOf(pod)}`);
      for (const name of listClaimNames(pod)) queue.add(`claim ${pod.metadata.namespace}/${name}`);
    });
    onAnyChange(informer('resourceclaims'), ({ metadata }) => {
      queue.add(`claim ${keyOf({ metadata })}`);
      for (const pod of pods.list(metadata.namespace)) {
        if (listClaimNames(pod).includes(metadata.name)) queue.add(`pod ${keyOf(pod)}`);
      }
    });
    onAnyChange(templates, ({ metadata }) => {
      for (const pod of pods.list(metadata.namespace).filter(usesDevices))
        queue.add(`pod ${keyOf(pod)}`);
    });
    const sync = (item: string): undefined => {
      const [kind, key = ''] = item.split(' ');
      const { namespace, name } = splitKey(key);
      if (kind === 'pod') syncPod({ client, events, templates }, namespace, name);
      else syncClaim(client, namespace, name);
    };
    return { controller: { sync } };
  },
});
