import type { Pod, StatefulSet, Stored } from 'course/kit';
import { type Choice, createChoice, t } from '#simulation';
import { disconnectableOrdinal } from './fake-nodes.ts';
import { podName } from './part.ts';

const ordinals = [0, 1, 2];
const maxPods = 4;

/** Returns the user's choices. The picture names each Pod's row by its ordinal. */
export function listChoices(
  pods: readonly Stored<Pod>[],
  { spec }: StatefulSet,
  isDisconnected: boolean,
): Choice[] {
  const { replicas = 0 } = spec!;
  const setChoices = [
    createChoice(
      'more',
      t('scale up by one Pod'),
      replicas >= maxPods && t('database::there are only {count} nodes', { count: maxPods }),
    ),
    createChoice('fewer', t('scale down by one Pod'), replicas === 0 && t('replicas is already 0')),
    createChoice('image', t('database::change the image')),
  ];
  const connection = isDisconnected
    ? createChoice('join', t('reconnect the node of db-1'))
    : createChoice('cut', t('disconnect the node of db-1'));
  return [
    ...ordinals.map((ordinal) => offerDelete(ordinal, pods)),
    { ...connection, target: String(disconnectableOrdinal) },
    ...setChoices.map((choice) => ({ ...choice, target: 'db' })),
  ];
}

function offerDelete(ordinal: number, pods: readonly Stored<Pod>[]): Choice {
  const name = podName(ordinal);
  const choice = {
    id: `delete-${ordinal}`,
    label: t('object::delete {name}', { name }),
    target: String(ordinal),
  };
  const pod = pods.find(({ metadata }) => metadata.name === name);
  if (!pod) return { ...choice, why: t('database::there is no {name} right now', { name }) };
  return pod.metadata.deletionTimestamp
    ? { ...choice, why: t('database::{name} is already being deleted', { name }) }
    : choice;
}
