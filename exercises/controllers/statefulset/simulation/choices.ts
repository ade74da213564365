import type { Pod, StatefulSet, Stored } from 'course/kit';
import { type Choice, createChoice } from '#simulation';
import { podName } from './part.ts';

const ordinals = [0, 1, 2];
const maxPods = 4;

/** Returns the user's choices. */
export function listChoices(
  pods: readonly Stored<Pod>[],
  { spec }: StatefulSet,
  isDisconnected: boolean,
): Choice[] {
  const { replicas = 0 } = spec!;
  return [
    ...ordinals.map((ordinal) => offerDelete(ordinal, pods)),
    isDisconnected
      ? { id: 'join', label: 'reconnect the node of db-1' }
      : { id: 'cut', label: 'disconnect the node of db-1' },
    createChoice(
      'more',
      'scale up by one Pod',
      replicas >= maxPods && `there are only ${maxPods} nodes`,
    ),
    createChoice('fewer', 'scale down by one Pod', replicas === 0 && 'replicas is already 0'),
    { id: 'image', label: 'change the image' },
  ];
}

function offerDelete(ordinal: number, pods: readonly Stored<Pod>[]): Choice {
  const name = podName(ordinal);
  const choice = { id: `delete-${ordinal}`, label: `delete ${name}` };
  const pod = pods.find(({ metadata }) => metadata.name === name);
  if (!pod) return { ...choice, why: `there is no ${name} right now` };
  return pod.metadata.deletionTimestamp
    ? { ...choice, why: `${name} is already being deleted` }
    : choice;
}
