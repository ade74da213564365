import { onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';
import { DisruptionController } from './disruption-controller.ts';

export const component = defineController({
  name: 'disruption controller',
  parts: [],
  rank: 50,
  queueName: 'disruption',
  role: controllerRole(
    'disruption-controller',
    allow(read, 'policy', 'poddisruptionbudgets'),
    allow(['update'], 'policy', 'poddisruptionbudgets/status'),
    allow(read, '', 'pods'),
  ),
  tells: {},
  start({ client, clock, queue, informer }) {
    const [budgets, pods] = [informer('poddisruptionbudgets'), informer('pods')];
    // All budgets of a namespace are looked at together: a Pod that has changed its labels can have left one of them.
    onAnyChange(budgets, ({ metadata }) => queue.add(metadata.namespace ?? ''));
    onAnyChange(pods, ({ metadata: { namespace = '' } }) => {
      if (budgets.list(namespace).length > 0) queue.add(namespace);
    });
    return { controller: new DisruptionController({ client, clock, budgets, pods }) };
  },
});
