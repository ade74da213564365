import { type Client, deepEqual, type EventRecorder, type Node } from 'course/kit';
import { findObject, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { gpuLabel, maxGpus, readGpuCount } from './gpu-label.ts';
import { buildSlice, deviceClass, driver, getSliceName, isManaged } from './objects.ts';

/** Every other key in the queue is a node's name. */
const classKey = 'DeviceClass';

/** Publishes simulated GPUs for the nodes that have `gpuLabel`, and their class while there are any. */
export const component = defineController({
  name: 'gpu driver',
  parts: [],
  rank: 53,
  role: controllerRole(
    'gpu-driver',
    allow(
      [...readVerbs, 'create', 'update', 'delete'],
      'resource.k8s.io',
      'deviceclasses',
      'resourceslices',
    ),
  ),
  start({ client, events, queue, informer }) {
    const nodes = informer('nodes');
    const slices = informer('resourceslices');
    onAnyChange(nodes, ({ metadata: { name, labels = {} } }) => {
      if (gpuLabel in labels || slices.get('', getSliceName(name))) queue.add(name);
    });
    onAnyChange(slices, ({ spec }) => {
      if (spec.driver === driver && spec.nodeName) queue.add(spec.nodeName);
    });
    onAnyChange(informer('deviceclasses'), () => queue.add(classKey));
    const sync = (key: string): undefined => {
      if (key !== classKey) syncSlice(client, key, countGpus(nodes.get('', key) ?? {}, events));
      syncClass(client);
    };
    return { controller: { sync } };
  },
});

function countGpus(node: Node, events: EventRecorder): number {
  const value = node.metadata?.labels?.[gpuLabel] ?? '0';
  const count = readGpuCount(value);
  if (count !== undefined) return count;
  const message = `The label ${gpuLabel} is "${value}", so this node has no GPUs. Set it to a number from 0 to ${maxGpus}.`;
  events.event(node, 'Warning', 'InvalidGPUCount', message);
  return 0;
}

function syncSlice(client: Client, nodeName: string, count: number): void {
  const current = findObject(client, 'resourceslices', '', getSliceName(nodeName));
  const desired = buildSlice(nodeName, count, (current?.spec.pool.generation ?? 0) + 1);
  if (!current && count > 0) client.create('resourceslices', desired);
  if (!current || !isManaged(current)) return;
  if (count === 0) client.delete('resourceslices', '', current.metadata.name);
  else if (!deepEqual(current.spec.devices, desired.spec.devices))
    client.update('resourceslices', { ...current, spec: desired.spec });
}

/** An existing class isn't updated, because admins may edit it. */
function syncClass(client: Client): void {
  const hasGpus = client.list('resourceslices').items.some(isManaged);
  const current = findObject(client, 'deviceclasses', '', driver);
  if (hasGpus && !current) client.create('deviceclasses', deviceClass);
  if (!hasGpus && current && isManaged(current)) client.delete('deviceclasses', '', driver);
}
