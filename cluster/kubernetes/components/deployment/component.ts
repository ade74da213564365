import { controllerOf, keyOf, splitKey } from 'course/kit';
import {
  claimObjects,
  onAnyChange,
  selectsObject,
  summarizeDeploymentWrite,
  summarizeReplicaSetWrite,
} from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

export const component = defineController({
  name: 'deployment controller',
  parts: ['controllers/deployment-rollout'],
  rank: 10,
  queueName: 'deployment',
  role: controllerRole(
    'deployment-controller',
    allow([...readVerbs, 'update'], 'apps', 'deployments'),
    allow(['update'], 'apps', 'deployments/status'),
    allow([...readVerbs, 'create', 'delete', 'patch', 'update'], 'apps', 'replicasets'),
  ),
  summarizers: { deployments: summarizeDeploymentWrite, replicasets: summarizeReplicaSetWrite },
  start({ parts, informer, ...context }) {
    const deployments = informer('deployments');
    const replicaSets = informer('replicasets');
    const { DeploymentController } = parts['controllers/deployment-rollout'];
    const controller = new DeploymentController({
      ...context,
      deployments,
      replicaSets,
      pods: informer('pods'),
    });
    onAnyChange(replicaSets, (replicaSet) => {
      if (controllerOf(replicaSet)) return;
      for (const deployment of deployments.list(replicaSet.metadata.namespace)) {
        if (selectsObject(deployment, replicaSet)) context.queue.add(keyOf(deployment));
      }
    });
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const deployment = deployments.get(namespace, name);
      const ownershipChanged =
        deployment &&
        claimObjects(context.client, 'replicasets', deployment, replicaSets.list(namespace));
      // After an adoption or release, the cache is stale. Its update will trigger another sync.
      return ownershipChanged ? undefined : controller.sync(key);
    };
    return { controller: { sync } };
  },
});
