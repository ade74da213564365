import { countNoun, listNames } from '../../text/words.ts';
import type {
  CallPicture,
  ClusterPicture,
  ItemPicture,
  NodePicture,
  PartPicture,
  PodPicture,
} from './cluster-picture.ts';
import { podSigns } from './draw-pods.ts';
import { isOverloaded } from './draw-rows.ts';

/** More Pods in one place are counted, because nobody wants to hear so many names. */
const mostNamed = 6;
const decided = 'by your code';

/** What `drawCluster` shows, in sentences for people who listen: one for each row, and one for the call. */
export function tellCluster({ parts, nodes, waiting, call }: ClusterPicture): string[] {
  const have = waiting.length === 1 ? 'has' : 'have';
  return [
    ...parts.flatMap(tellPart),
    ...nodes.map(tellNode),
    ...(waiting.length > 0
      ? [`${countNoun(waiting.length, 'Pod')} ${have} no node: ${tellPods(waiting)}.`]
      : []),
    ...(call ? [tellCall(call)] : []),
  ];
}

function tellPart({ name, items = [], note, isWrong, mine }: PartPicture): string[] {
  const facts = [
    items.length > 0 && `has ${listNames(items.map(tellItem))}`,
    note && (isWrong ? `${note}, which is wrong` : note),
  ].filter(Boolean);
  if (facts.length === 0) return mine ? [`${name} is your code.`] : [];
  return [`${name}${remarks(mine && 'your code')}: ${facts.join('; ')}.`];
}

function tellItem({ text, state, mine }: ItemPicture): string {
  return `${text}${remarks(state, mine && decided)}`;
}

function tellNode(node: NodePicture): string {
  const { name, isReady, pods, load, note } = node;
  const about = remarks(
    !isReady && 'not ready',
    load && `${load.used} of ${load.capacity} ${load.unit}`,
    isOverloaded(node) && 'overloaded',
    note,
  );
  if (pods.length === 0) return `${name}${about} has no Pods.`;
  return `${name}${about} has ${countNoun(pods.length, 'Pod')}: ${tellPods(pods)}.`;
}

function tellPods(pods: readonly PodPicture[]): string {
  if (pods.length <= mostNamed) return listNames(pods.map(tellPod));
  const counts = Object.keys(podSigns).flatMap((state) => {
    const same = pods.filter((pod) => pod.state === state);
    const mine = same.filter((pod) => pod.mine).length;
    const most = Math.max(0, ...same.map(({ requests = 0 }) => requests));
    const about = remarks(
      mine > 0 && `${mine} ${decided}`,
      most > 0 && `the busiest with ${countNoun(most, 'request')}`,
    );
    return same.length > 0 ? `${same.length} ${state}${about}` : [];
  });
  return listNames(counts);
}

function tellPod({ name, state, requests, note, mine }: PodPicture): string {
  const answered = requests !== undefined && countNoun(requests, 'request');
  return `${name} is ${podSigns[state].says}${remarks(answered, note, mine && decided)}`;
}

function tellCall({ from, to, label, mine }: CallPicture): string {
  return `From ${from} to ${to}: ${label}${remarks(mine && decided)}.`;
}

/** ` (a, b)`, or nothing. */
function remarks(...all: readonly (string | false | undefined)[]): string {
  const said = all.filter(Boolean).join(', ');
  return said && ` (${said})`;
}
