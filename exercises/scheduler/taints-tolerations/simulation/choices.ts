import { type Choice, createChoice, t } from '#simulation';
import type { ClusterView } from './draw-scheduler.ts';
import type { Machine } from './machine.ts';
import { formatPlugin, scorerNames } from './plugins.ts';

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
    ...view.machines.map(({ name: node, gpu }) => ({
      id: `gpu-${node}`,
      label: gpu
        ? t('remove taint gpu from {node}', { node })
        : t('taint {node} gpu=a100:NoSchedule', { node }),
      target: node,
    })),
    ...view.machines.map(({ name: node, old }) => ({
      id: `old-${node}`,
      label: old
        ? t('remove taint old from {node}', { node })
        : t('taint {node} old:PreferNoSchedule', { node }),
      target: node,
    })),
    ...view.machines.map(({ name: node, ssd }) => ({
      id: `label-${node}`,
      label: t('label {node} disk={disk}', { node, disk: ssd ? 'hdd' : 'ssd' }),
      target: node,
    })),
    ...view.machines.map(({ name: node, cordoned }) => ({
      id: `cordon-${node}`,
      label: cordoned ? t('uncordon {node}', { node }) : t('cordon {node}', { node }),
      target: node,
    })),
    ...weightChoices(view),
  ];
}

function resizeChoices({ queue: [next] }: ClusterView): Choice[] {
  if (!next)
    return [
      createChoice('halve', t("halve a Pod's request"), t('The queue is empty.')),
      createChoice('double', t("double a Pod's request"), t('The queue is empty.')),
    ];
  const { name, size, cpu } = next;
  return [
    createChoice(
      'halve',
      t("halve {name}'s request", { name }),
      cpu <= minMillicores && t('It requests only {size}.', { size }),
    ),
    createChoice(
      'double',
      t("double {name}'s request", { name }),
      cpu * 2 > maxMillicores && t('It already requests {size}.', { size }),
    ),
  ];
}

function weightChoices({ weights }: ClusterView): Choice[] {
  return scorerNames.flatMap((name) => [
    createChoice(
      `more-${name}`,
      t('raise the weight of {plugin}', { plugin: formatPlugin(name) }),
      weights[name] >= maxWeight && t("It's already at the maximum of {max}.", { max: maxWeight }),
    ),
    createChoice(
      `less-${name}`,
      t('lower the weight of {plugin}', { plugin: formatPlugin(name) }),
      weights[name] <= 0 && t("It's already 0."),
    ),
  ]);
}

function deleteChoice({ name: node, pods }: Machine): Choice {
  const last = pods.at(-1);
  const label = last
    ? t('delete {pod} on {node}', { pod: last.name, node })
    : t('delete a Pod on {node}', { node });
  const why = !last && t('There are no Pods on {node}.', { node });
  return createChoice(`delete-${node}`, label, why, node);
}
