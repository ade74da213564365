import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { summarizeSliceWrite } from './summarize-slice-write.ts';

export const component = defineController({
  name: 'endpointslice controller',
  parts: ['proxy/endpointslice-controller'],
  rank: 30,
  queueName: 'endpoint_slice',
  role: controllerRole(
    'endpointslice-controller',
    allow(readVerbs, '', 'nodes', 'pods', 'services'),
    allow([...readVerbs, 'create', 'delete', 'update'], 'discovery.k8s.io', 'endpointslices'),
  ),
  summarizers: { endpointslices: summarizeSliceWrite },
  start({ parts, client, queue, informer, expectations }) {
    const controller = new parts['proxy/endpointslice-controller'].EndpointSliceController({
      client,
      queue,
      maxEndpointsPerSlice: 100,
      expectations: expectations(),
      services: informer('services'),
      pods: informer('pods'),
      nodes: informer('nodes'),
      endpointSlices: informer('endpointslices'),
    });
    return { controller };
  },
});
