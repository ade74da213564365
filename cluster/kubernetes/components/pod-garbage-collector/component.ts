import { keyOf } from 'course/kit';
import { onAnyChange, summarizePodWrite } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { isOutOfService, PodGcController, unscheduledKey } from './pod-gc-controller.ts';

export const component = defineController({
  name: 'pod garbage collector',
  parts: [],
  rank: 52,
  role: controllerRole(
    'pod-garbage-collector',
    allow([...readVerbs, 'delete'], '', 'pods'),
    allow(['update'], '', 'pods/status'),
    allow(readVerbs, '', 'nodes'),
  ),
  summarizers: { pods: summarizePodWrite },
  start({ client, clock, queue, informer }) {
    const nodes = informer('nodes');
    const pods = informer('pods');
    onAnyChange(nodes, (node) => queue.add(keyOf(node)));
    onAnyChange(pods, ({ metadata, spec }) => {
      if (!spec?.nodeName && metadata.deletionTimestamp) queue.add(unscheduledKey);
      if (!spec?.nodeName) return;
      const node = nodes.get('', spec.nodeName);
      if (!node || isOutOfService(node)) queue.add(spec.nodeName);
    });
    return { controller: new PodGcController({ client, clock, nodes, pods }) };
  },
});
