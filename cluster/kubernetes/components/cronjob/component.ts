import { enqueueOwnersOnChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { CronJobController } from './cron-job-controller.ts';

export const component = defineController({
  name: 'cronjob controller',
  parts: [],
  rank: 18,
  queueName: 'cronjob',
  role: controllerRole(
    'cronjob-controller',
    allow([...readVerbs, 'update'], 'batch', 'cronjobs'),
    allow(['update'], 'batch', 'cronjobs/status'),
    allow([...readVerbs, 'create', 'delete', 'patch', 'update'], 'batch', 'jobs'),
  ),
  start({ client, clock, events, queue, informer }) {
    enqueueOwnersOnChange(queue, 'CronJob', informer('cronjobs'), informer('jobs'));
    return { controller: new CronJobController({ client, clock, events }) };
  },
});
