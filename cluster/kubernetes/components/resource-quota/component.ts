import { keyOf } from 'course/kit';
import { onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';
import { QuotaController } from './quota-controller.ts';

export const component = defineController({
  name: 'resource quota controller',
  parts: [],
  rank: 80,
  queueName: 'resourcequota_primary',
  role: controllerRole(
    'resourcequota-controller',
    allow(['list'], '*', '*'),
    allow(read, '', 'resourcequotas'),
    allow(['update'], '', 'resourcequotas/status'),
  ),
  tells: {},
  start({ client, queue, informer, discovery }) {
    const quotas = informer('resourcequotas');
    onAnyChange(quotas, (quota) => queue.add(keyOf(quota)));
    return { controller: new QuotaController({ client, quotas, discovery }) };
  },
});
