import { formatList, pluralize } from '../../text/words.ts';
import type {
  CallPicture,
  ClusterPicture,
  ItemPicture,
  NodePicture,
  PartPicture,
  PodPicture,
} from './cluster-picture.ts';
import { podSymbols } from './draw-pods.ts';
import { isOverloaded } from './draw-rows.ts';

/**
 * Larger groups of Pods are counted instead of named, because a long list is tedious to listen to.
 */
const maxNamedPods = 6;
const byLearner = 'by your code';

/**
 * Describes what `drawCluster` shows, for screen readers. Returns one sentence per row, and one for
 * the call.
 */
export function narrateCluster({ parts, nodes, waiting, call }: ClusterPicture): string[] {
  const have = waiting.length === 1 ? 'has' : 'have';
  return [
    ...parts.flatMap(narratePart),
    ...nodes.map(narrateNode),
    ...(waiting.length > 0
      ? [`${pluralize(waiting.length, 'Pod')} ${have} no node: ${narratePods(waiting)}.`]
      : []),
    ...(call ? [narrateCall(call)] : []),
  ];
}

function narratePart({ name, items = [], note, isWrong, mine }: PartPicture): string[] {
  const clauses = [
    items.length > 0 && `has ${formatList(items.map(narrateItem))}`,
    note && (isWrong ? `${note}, which is wrong` : note),
  ].filter(Boolean);
  if (clauses.length === 0) return mine ? [`${name} is your code.`] : [];
  return [`${name}${parenthesize(mine && 'your code')}: ${clauses.join('; ')}.`];
}

function narrateItem({ text, state, mine }: ItemPicture): string {
  return `${text}${parenthesize(state, mine && byLearner)}`;
}

function narrateNode(node: NodePicture): string {
  const { name, isReady, pods, load, note } = node;
  const details = parenthesize(
    !isReady && 'not ready',
    load && `${load.used} of ${load.capacity} ${load.unit}`,
    isOverloaded(node) && 'overloaded',
    note,
  );
  if (pods.length === 0) return `${name}${details} has no Pods.`;
  return `${name}${details} has ${pluralize(pods.length, 'Pod')}: ${narratePods(pods)}.`;
}

function narratePods(pods: readonly PodPicture[]): string {
  if (pods.length <= maxNamedPods) return formatList(pods.map(narratePod));
  const counts = Object.keys(podSymbols).flatMap((state) => {
    const inState = pods.filter((pod) => pod.state === state);
    const mine = inState.filter((pod) => pod.mine).length;
    const maxRequests = Math.max(0, ...inState.map(({ requests = 0 }) => requests));
    const details = parenthesize(
      mine > 0 && `${mine} ${byLearner}`,
      maxRequests > 0 && `the busiest with ${pluralize(maxRequests, 'request')}`,
    );
    return inState.length > 0 ? `${inState.length} ${state}${details}` : [];
  });
  return formatList(counts);
}

function narratePod({ name, state, requests, note, mine }: PodPicture): string {
  const requestsText = requests !== undefined && pluralize(requests, 'request');
  return `${name} is ${podSymbols[state].label}${parenthesize(requestsText, note, mine && byLearner)}`;
}

function narrateCall({ from, to, label, mine }: CallPicture): string {
  return `From ${from} to ${to}: ${label}${parenthesize(mine && byLearner)}.`;
}

/** Formats the nonempty notes as ` (a, b)`, or returns '' if there are none. */
function parenthesize(...notes: readonly (string | false | undefined)[]): string {
  const text = notes.filter(Boolean).join(', ');
  return text && ` (${text})`;
}
