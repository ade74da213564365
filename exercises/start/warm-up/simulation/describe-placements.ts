import type { NodeLoad } from '#exercise/start/warm-up';
import { formatList, pluralize } from '#simulation';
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
  return countOccurrences(reasons).map(
    ([reason, count]) => `${formatSubject(count, total)} must wait because ${reason}.`,
  );
}

function describeStuck(stuck: readonly Placed[], total: number): string[] {
  return countOccurrences(stuck.map(({ node }) => node.name)).map(([name, count]) => {
    const end = count === 1 ? "it can't start" : "they can't start";
    return `${formatSubject(count, total)} went to ${name}, which isn't ready, so ${end}.`;
  });
}

function describeRunning(running: readonly Placed[], total: number, why: () => string): string {
  const counts = countOccurrences(running.map(({ node }) => node.name));
  const [[first]] = counts as [[string, number]];
  const perNode = counts.map(([name, count]) => `${count} on ${name}`);
  const where = counts.length === 1 ? ` on ${first}` : `: ${formatList(perNode)}`;
  const isGood = running.every(({ hadFewestPods }) => hadFewestPods);
  const praise = total === 1 ? ', the ready node with the fewest Pods' : '';
  const verb = running.length === 1 ? 'runs' : 'run';
  return `${formatSubject(running.length, total)} ${verb}${where}${isGood ? praise : `, ${why()}`}.`;
}

/** Returns each distinct string with its count, sorted by the string. */
function countOccurrences(texts: readonly string[]): [text: string, count: number][] {
  const distinct = [...new Set(texts)].sort();
  return distinct.map((text) => [text, texts.filter((each) => each === text).length]);
}

function formatSubject(count: number, total: number): string {
  if (total === 1) return 'The Pod';
  if (count < total) return pluralize(count, 'Pod');
  return total === 2 ? 'Both Pods' : `All ${total} Pods`;
}
