import type { Pod, StatefulSet, Stored } from 'course/kit';
import { type Choice, createChoice } from '#simulation';
import { podName } from './part.ts';

const ordinals = [0, 1, 2];
const mostPods = 4;

/** What the reader can do. */
export function readerChoices(
  pods: readonly Stored<Pod>[],
  { spec }: StatefulSet,
  isCut: boolean,
): Choice[] {
  const { replicas = 0 } = spec!;
  return [
    ...ordinals.map((ordinal) => deletion(ordinal, pods)),
    isCut
      ? { id: 'join', label: 'reconnect the node of db-1' }
      : { id: 'cut', label: 'disconnect the node of db-1' },
    createChoice(
      'more',
      'scale up by one Pod',
      replicas >= mostPods && `there are only ${mostPods} nodes`,
    ),
    createChoice('fewer', 'scale down by one Pod', replicas === 0 && 'replicas is already 0'),
    { id: 'image', label: 'change the image' },
  ];
}

function deletion(ordinal: number, pods: readonly Stored<Pod>[]): Choice {
  const name = podName(ordinal);
  const choice = { id: `delete-${ordinal}`, label: `delete ${name}` };
  const pod = pods.find(({ metadata }) => metadata.name === name);
  if (!pod) return { ...choice, why: `there is no ${name} right now` };
  return pod.metadata.deletionTimestamp
    ? { ...choice, why: `${name} is already being deleted` }
    : choice;
}
