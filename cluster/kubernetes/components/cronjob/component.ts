import { enqueueOwnersOnChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';
import { CronJobController } from './cron-job-controller.ts';

export const component = defineController({
  name: 'cronjob controller',
  parts: [],
  rank: 18,
  queueName: 'cronjob',
  role: controllerRole(
    'cronjob-controller',
    allow([...read, 'update'], 'batch', 'cronjobs'),
    allow(['update'], 'batch', 'cronjobs/status'),
    allow([...read, 'create', 'delete', 'patch', 'update'], 'batch', 'jobs'),
  ),
  tells: {},
  start({ client, clock, events, queue, informer }) {
    enqueueOwnersOnChange(queue, 'CronJob', informer('cronjobs'), informer('jobs'));
    return { controller: new CronJobController({ client, clock, events }) };
  },
});
