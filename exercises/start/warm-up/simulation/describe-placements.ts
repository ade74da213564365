import type { NodeLoad } from '#exercise/start/warm-up';
import { joinClauses, joinClausesWithAnd, plural, t } from '#simulation';
import type { Placement } from './place-pods.ts';

type Placed = Extract<Placement, { node: NodeLoad }>;

/**
 * Describes the scheduling results, problems first. `why` explains why Pods went to a node that
 * didn't have the fewest.
 */
export function describePlacements(placements: readonly Placement[], why: () => string): string[] {
  const total = placements.length;
  const placed = placements.filter((each) => 'node' in each);
  const running = placed.filter(({ node }) => node.ready);
  const stuck = placed.filter(({ node }) => !node.ready);
  return [
    ...describeWaiting(placements, total),
    ...describeStuck(stuck, total),
    ...(running.length > 0 ? [describeRunning(running, total, why)] : []),
  ];
}

function describeWaiting(placements: readonly Placement[], total: number): string[] {
  const reasons = placements.flatMap((each) => ('waitsBecause' in each ? each.waitsBecause : []));
  return countOccurrences(reasons).map(([reason, count]) =>
    t('{pods} must wait because {reason}.', { pods: formatSubject(count, total), reason }),
  );
}

function describeStuck(stuck: readonly Placed[], total: number): string[] {
  return countOccurrences(stuck.map(({ node }) => node.name)).map(([name, count]) =>
    plural(
      "{pods} went to {node}, which isn't ready, so it can't start.",
      "{pods} went to {node}, which isn't ready, so they can't start.",
      count,
      { pods: formatSubject(count, total), node: name },
    ),
  );
}

function describeRunning(running: readonly Placed[], total: number, why: () => string): string {
  const counts = countOccurrences(running.map(({ node }) => node.name));
  const [[first]] = counts as [[string, number]];
  const perNode = counts.map(([name, count]) => t('{count} on {node}', { count, node: name }));
  const isGood = running.every(({ hadFewestPods }) => hadFewestPods);
  if (isGood && total === 1)
    return t('The Pod runs on {node}, the ready node with the fewest Pods.', { node: first });
  const pods = formatSubject(running.length, total);
  const outcome =
    counts.length === 1
      ? plural('{pods} runs on {node}', '{pods} run on {node}', running.length, {
          pods,
          node: first,
        })
      : t('{pods} run: {nodes}', { pods, nodes: joinClausesWithAnd(perNode) });
  return t('{statement}.', { statement: joinClauses([outcome, !isGood && why()]) });
}

/** Returns each distinct string with its count, sorted by the string. */
function countOccurrences(texts: readonly string[]): [text: string, count: number][] {
  const distinct = [...new Set(texts)].sort();
  return distinct.map((text) => [text, texts.filter((each) => each === text).length]);
}

function formatSubject(count: number, total: number): string {
  if (total === 1) return t('The Pod');
  if (count < total) return plural('{count} Pod', '{count} Pods', count);
  return total === 2 ? t('Both Pods') : t('All {total} Pods', { total });
}
