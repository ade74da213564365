import { onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { DisruptionController } from './disruption-controller.ts';

export const component = defineController({
  name: 'disruption controller',
  parts: [],
  rank: 50,
  queueName: 'disruption',
  role: controllerRole(
    'disruption-controller',
    allow(readVerbs, 'policy', 'poddisruptionbudgets'),
    allow(['update'], 'policy', 'poddisruptionbudgets/status'),
    allow(readVerbs, '', 'pods'),
  ),
  start({ client, clock, queue, informer }) {
    const budgets = informer('poddisruptionbudgets');
    const pods = informer('pods');
    // The queue key is the namespace, because a Pod whose labels changed may have left any budget
    // in it.
    onAnyChange(budgets, ({ metadata }) => queue.add(metadata.namespace ?? ''));
    onAnyChange(pods, ({ metadata: { namespace = '' } }) => {
      if (budgets.list(namespace).length > 0) queue.add(namespace);
    });
    return { controller: new DisruptionController({ client, clock, budgets, pods }) };
  },
});
