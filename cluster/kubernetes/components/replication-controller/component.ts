import { enqueueOwnersOnChange, summarizePodWrite } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';
import { ReplicationManager } from './replication-manager.ts';

export const component = defineController({
  name: 'replication controller',
  parts: [],
  rank: 21,
  queueName: 'replicationmanager',
  role: controllerRole(
    'replication-controller',
    allow(read, '', 'replicationcontrollers'),
    allow(['update'], '', 'replicationcontrollers/status'),
    allow([...read, 'create', 'delete', 'patch'], '', 'pods'),
  ),
  tells: { pods: summarizePodWrite },
  start({ client, clock, events, queue, informer }) {
    enqueueOwnersOnChange(
      queue,
      'ReplicationController',
      informer('replicationcontrollers'),
      informer('pods'),
    );
    return { controller: new ReplicationManager({ client, clock, events }) };
  },
});
