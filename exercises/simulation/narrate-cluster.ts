import { joinWithAnd, msg, plural, t } from '../../text/messages.ts';
import type {
  CallPicture,
  ClusterPicture,
  ItemPicture,
  NodePicture,
  PartPicture,
  PodPicture,
} from './cluster-picture.ts';
import { podSymbols } from './draw-pods.ts';
import { formatCallEnd, isOverloaded } from './draw-rows.ts';
import { joinClauses } from './join-clauses.ts';

/**
 * Larger groups of Pods are counted instead of named, because a long list is tedious to listen to.
 */
const maxNamedPods = 6;
const byLearner = msg('by your code');
const itemStates = {
  new: msg('item::new'),
  gone: msg('item::gone'),
  missing: msg('item::missing'),
  wrong: msg('item::wrong'),
};

/**
 * Describes what `drawCluster` shows, for screen readers. Returns one sentence per row, and one for
 * the call.
 */
export function narrateCluster({ parts, nodes, waiting, call }: ClusterPicture): string[] {
  return [
    ...parts.flatMap(narratePart),
    ...nodes.map(narrateNode),
    ...(waiting.length > 0
      ? [
          plural(
            '{count} Pod has no node: {pods}.',
            '{count} Pods have no node: {pods}.',
            waiting.length,
            { pods: narratePods(waiting) },
          ),
        ]
      : []),
    ...(call ? [narrateCall(call)] : []),
  ];
}

function narratePart(part: PartPicture): string[] {
  const { items = [], note, isWrong, mine } = part;
  const name = formatCallEnd(part.name);
  const clauses = [
    items.length > 0 && t('has {items}', { items: joinWithAnd(items.map(narrateItem)) }),
    note && (isWrong ? t('{note}, which is wrong', { note }) : note),
  ].filter(Boolean);
  if (clauses.length === 0) return mine ? [t('{name} is your code.', { name })] : [];
  return [
    t('{name}{details}: {contents}.', {
      name,
      details: parenthesize(mine && t('your code')),
      contents: clauses.join(t('clauses::; ')),
    }),
  ];
}

function narrateItem({ text, state, mine }: ItemPicture): string {
  return `${text}${parenthesize(state && t(itemStates[state]), mine && t(byLearner))}`;
}

function narrateNode(node: NodePicture): string {
  const { name, isReady, pods, load, note } = node;
  const details = parenthesize(
    !isReady && t('not ready'),
    load &&
      t('{used} of {capacity} {unit}', {
        used: load.used,
        capacity: load.capacity,
        unit: load.unit,
      }),
    isOverloaded(node) && t('overloaded'),
    note,
  );
  if (pods.length === 0) return t('{name}{details} has no Pods.', { name, details });
  return plural(
    '{name}{details} has {count} Pod: {pods}.',
    '{name}{details} has {count} Pods: {pods}.',
    pods.length,
    { name, details, pods: narratePods(pods) },
  );
}

function narratePods(pods: readonly PodPicture[]): string {
  if (pods.length <= maxNamedPods) return joinWithAnd(pods.map(narratePod));
  const counts = Object.entries(podSymbols).flatMap(([state, { label }]) => {
    const inState = pods.filter((pod) => pod.state === state);
    const mine = inState.filter((pod) => pod.mine).length;
    const maxRequests = Math.max(0, ...inState.map(({ requests = 0 }) => requests));
    const details = parenthesize(
      mine > 0 && t('{count} by your code', { count: mine }),
      maxRequests > 0 &&
        plural(
          'the busiest with {count} request',
          'the busiest with {count} requests',
          maxRequests,
        ),
    );
    const values = {
      count: inState.length,
      state: state === 'leaving' ? t('pod::leaving') : t(label),
      details,
    };
    return inState.length > 0 ? t('{count} {state}{details}', values) : [];
  });
  return joinWithAnd(counts);
}

function narratePod({ name, state, requests, note, mine }: PodPicture): string {
  const requestsText =
    requests !== undefined && plural('{count} request', '{count} requests', requests);
  return t('{name} is {state}{details}', {
    name,
    state: t(podSymbols[state].label),
    details: parenthesize(requestsText, note, mine && t(byLearner)),
  });
}

function narrateCall({ from, to, label, mine }: CallPicture): string {
  return t('From {from} to {to}: {label}{details}.', {
    from: formatCallEnd(from),
    to: formatCallEnd(to),
    label,
    details: parenthesize(mine && t(byLearner)),
  });
}

/** Formats the nonempty notes as ` (a, b)`, or returns '' if there are none. */
function parenthesize(...notes: readonly (string | false | undefined)[]): string {
  const text = joinClauses(notes);
  return text && t(' ({details})', { details: text });
}
