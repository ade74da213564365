import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { NamespaceController } from './namespace-controller.ts';

export const component = defineController({
  name: 'namespace controller',
  parts: [],
  rank: 70,
  queueName: 'namespace',
  role: controllerRole(
    'namespace-controller',
    allow([...readVerbs, 'patch', 'update'], '', 'namespaces'),
    allow(['patch', 'update'], '', 'namespaces/status', 'namespaces/finalize'),
    allow(['delete', 'deletecollection', 'get', 'list'], '*', '*'),
  ),
  start({ client, clock, queue, informer, discovery }) {
    const namespaces = informer('namespaces');
    return { controller: new NamespaceController({ client, clock, queue, namespaces, discovery }) };
  },
});
