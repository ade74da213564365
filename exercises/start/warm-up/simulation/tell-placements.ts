import type { NodeLoad } from '#exercise/start/warm-up';
import { countNoun, listNames } from '#simulation';
import type { Placement } from './place-pods.ts';

type Placed = Extract<Placement, { node: NodeLoad }>;

/** What came of these Pods, the trouble first. `why` says why Pods run on a node that did not have the fewest. */
export function tellPlacements(placements: readonly Placement[], why: () => string): string[] {
  const all = placements.length;
  const placed = placements.filter((each) => 'node' in each);
  const running = placed.filter(({ node }) => node.ready);
  const stuck = placed.filter(({ node }) => !node.ready);
  return [
    ...tellWaiting(placements, all),
    ...tellStuck(stuck, all),
    ...(running.length > 0 ? [tellRunning(running, all, why)] : []),
  ];
}

function tellWaiting(placements: readonly Placement[], all: number): string[] {
  const reasons = placements.flatMap((each) => ('waitsBecause' in each ? each.waitsBecause : []));
  return countEach(reasons).map(
    ([reason, count]) => `${subjectOf(count, all)} must wait because ${reason}.`,
  );
}

function tellStuck(stuck: readonly Placed[], all: number): string[] {
  return countEach(stuck.map(({ node }) => node.name)).map(([name, count]) => {
    const end = count === 1 ? "it can't start" : "they can't start";
    return `${subjectOf(count, all)} went to ${name}, which isn't ready, so ${end}.`;
  });
}

function tellRunning(running: readonly Placed[], all: number, why: () => string): string {
  const counts = countEach(running.map(({ node }) => node.name));
  const [[first]] = counts as [[string, number]];
  const places = counts.map(([name, count]) => `${count} on ${name}`);
  const where = counts.length === 1 ? ` on ${first}` : `: ${listNames(places)}`;
  const isGood = running.every(({ hadFewest }) => hadFewest);
  const praise = all === 1 ? ', the ready node with the fewest Pods' : '';
  const verb = running.length === 1 ? 'runs' : 'run';
  return `${subjectOf(running.length, all)} ${verb}${where}${isGood ? praise : `, ${why()}`}.`;
}

/** Each text once, with how often it occurs, in the order of the texts. */
function countEach(texts: readonly string[]): [text: string, count: number][] {
  const different = [...new Set(texts)].sort();
  return different.map((text) => [text, texts.filter((each) => each === text).length]);
}

function subjectOf(count: number, all: number): string {
  if (all === 1) return 'The Pod';
  if (count < all) return countNoun(count, 'Pod');
  return all === 2 ? 'Both Pods' : `All ${all} Pods`;
}
