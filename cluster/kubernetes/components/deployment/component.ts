import { controllerOf, keyOf, splitKey } from 'course/kit';
import {
  claimObjects,
  onAnyChange,
  selectsObject,
  summarizeDeploymentWrite,
  summarizeReplicaSetWrite,
} from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';

export const component = defineController({
  name: 'deployment controller',
  parts: ['controllers/deployment-rollout'],
  rank: 10,
  queueName: 'deployment',
  role: controllerRole(
    'deployment-controller',
    allow([...read, 'update'], 'apps', 'deployments'),
    allow(['update'], 'apps', 'deployments/status'),
    allow([...read, 'create', 'delete', 'patch', 'update'], 'apps', 'replicasets'),
  ),
  tells: { deployments: summarizeDeploymentWrite, replicasets: summarizeReplicaSetWrite },
  start({ parts, informer, ...given }) {
    const [deployments, sets] = [informer('deployments'), informer('replicasets')];
    const { DeploymentController } = parts['controllers/deployment-rollout'];
    const controller = new DeploymentController({
      ...given,
      deployments,
      replicaSets: sets,
      pods: informer('pods'),
    });
    onAnyChange(sets, (set) => {
      if (controllerOf(set)) return;
      for (const each of deployments.list(set.metadata.namespace))
        if (selectsObject(each, set)) given.queue.add(keyOf(each));
    });
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const deployment = deployments.get(namespace, name);
      const isChanged =
        deployment && claimObjects(given.client, 'replicasets', deployment, sets.list(namespace));
      // The cache does not know it yet, and tells of it when it does.
      return isChanged ? undefined : controller.sync(key);
    };
    return { controller: { sync } };
  },
});
