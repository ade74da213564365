import { type Choice, createChoice } from '#simulation';
import type { ClusterView } from './draw-scheduler.ts';
import type { Machine } from './machine.ts';
import { scorerNames } from './plugins.ts';

const maxWeight = 9;
const minMillicores = 125;
const maxMillicores = 8000;

/**
 * Returns the user's choices. Pod changes come first, because they help a Pod that fits nowhere.
 * Node changes and weights follow.
 */
export function getChoices(view: ClusterView): Choice[] {
  return [
    ...view.machines.map(deleteChoice),
    ...resizeChoices(view),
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
    ...weightChoices(view),
  ];
}

function resizeChoices({ queue: [next] }: ClusterView): Choice[] {
  const emptyReason = next ? undefined : 'The queue is empty.';
  const tooSmallReason =
    next && next.cpu <= minMillicores ? `It requests only ${next.size}.` : undefined;
  const tooLargeReason =
    next && next.cpu * 2 > maxMillicores ? `It already requests ${next.size}.` : undefined;
  const name = next?.name ?? 'a Pod';
  return [
    createChoice('halve', `halve ${name}'s request`, emptyReason ?? tooSmallReason),
    createChoice('double', `double ${name}'s request`, emptyReason ?? tooLargeReason),
  ];
}

function weightChoices({ weights }: ClusterView): Choice[] {
  return scorerNames.flatMap((name) => [
    createChoice(
      `more-${name}`,
      `raise the weight of ${name}`,
      weights[name] >= maxWeight ? `It's already at the maximum of ${maxWeight}.` : undefined,
    ),
    createChoice(
      `less-${name}`,
      `lower the weight of ${name}`,
      weights[name] <= 0 ? "It's already 0." : undefined,
    ),
  ]);
}

function deleteChoice({ name, pods }: Machine): Choice {
  const last = pods.at(-1);
  return createChoice(
    `delete-${name}`,
    last ? `delete ${last.name} on ${name}` : `delete a Pod on ${name}`,
    last ? undefined : `There are no Pods on ${name}.`,
  );
}
