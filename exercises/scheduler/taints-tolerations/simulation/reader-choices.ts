import { type Choice, offer } from '#simulation';
import type { ClusterView } from './cluster-picture.ts';
import type { Machine } from './machine.ts';
import { scorerNames } from './plugins.ts';

const mostWeight = 9;
const leastCpu = 125;
const mostCpu = 8000;

/** What the reader may do: to the Pods first, because this helps a Pod that finds no node; then to each node, to the weights. */
export function readerChoices(view: ClusterView): Choice[] {
  return [
    ...view.machines.map(offerDeletion),
    ...offerResizing(view),
    ...view.machines.map(({ name, gpu }) => ({
      id: `gpu-${name}`,
      label: gpu ? `remove taint gpu from ${name}` : `taint ${name} gpu=a100:NoSchedule`,
    })),
    ...view.machines.map(({ name, old }) => ({
      id: `old-${name}`,
      label: old ? `remove taint old from ${name}` : `taint ${name} old:PreferNoSchedule`,
    })),
    ...view.machines.map(({ name, ssd }) => ({
      id: `label-${name}`,
      label: `label ${name} disk=${ssd ? 'hdd' : 'ssd'}`,
    })),
    ...view.machines.map(({ name, cordoned }) => ({
      id: `cordon-${name}`,
      label: `${cordoned ? 'uncordon' : 'cordon'} ${name}`,
    })),
    ...offerWeights(view),
  ];
}

function offerResizing({ queue: [next] }: ClusterView): Choice[] {
  const none = next ? undefined : 'The queue is empty.';
  const small = next && next.cpu <= leastCpu ? `It requests only ${next.size}.` : undefined;
  const large = next && next.cpu * 2 > mostCpu ? `It already requests ${next.size}.` : undefined;
  const name = next?.name ?? 'a Pod';
  return [
    offer('halve', `halve ${name}'s request`, none ?? small),
    offer('double', `double ${name}'s request`, none ?? large),
  ];
}

function offerWeights({ weights }: ClusterView): Choice[] {
  return scorerNames.flatMap((name) => [
    offer(
      `more-${name}`,
      `raise the weight of ${name}`,
      weights[name] >= mostWeight ? `It's already at the maximum of ${mostWeight}.` : undefined,
    ),
    offer(
      `less-${name}`,
      `lower the weight of ${name}`,
      weights[name] <= 0 ? "It's already 0." : undefined,
    ),
  ]);
}

function offerDeletion({ name, pods }: Machine): Choice {
  const last = pods.at(-1);
  return offer(
    `delete-${name}`,
    last ? `delete ${last.name} on ${name}` : `delete a Pod on ${name}`,
    last ? undefined : `There are no Pods on ${name}.`,
  );
}
