// The positions that the challenges start from.
import { t } from '#simulation';
import type { Challenge } from './challenges.ts';
import { formatNodes } from './describe-messages.ts';
import type { PeerView } from './peer.ts';
import { delayTicks, findLeaders, messageTicks } from './raft-cluster.ts';
import type { RaftWorld } from './raft-world.ts';

interface Opening {
  /** Returns the seed to play. `createWorld` returns a new world that it may use up. */
  findSeed(createWorld: (seed: number) => RaftWorld): number;
  /** Plays a new world up to the opening, and describes it. */
  play(world: RaftWorld): string;
}

/** These limits only matter for a file that can't elect a leader or doesn't use its seed. */
const maxOpeningTicks = 200;
const maxSeed = 300;

export const openings: Readonly<Record<Challenge['opening'], Opening>> = {
  leader: {
    findSeed: () => 1,
    play(world) {
      world.runUntil(() => isSettled(world.views), maxOpeningTicks);
      const [leader] = findLeaders(world.views);
      if (!leader) return t('No node has won an election.');
      return t(
        'Node {id} is the leader of term {term}, and every node has committed its first entry.',
        { id: leader.id, term: leader.term },
      );
    },
  },
  race: {
    // Correct files draw their timeouts in different ways, so no one seed suits them all.
    findSeed(createWorld) {
      let seed = 1;
      while (seed < maxSeed && !hasLongRace(createWorld(seed))) seed++;
      return seed;
    },
    play(world) {
      return t('The vote requests of {nodes} are on their way, and both are for term 1.', {
        nodes: formatNodes(runUntilElection(world)),
      });
    },
  },
};

function isSettled(views: readonly PeerView[]): boolean {
  return findLeaders(views).length === 1 && views.every(({ commit }) => commit > 0);
}

/** Returns the ids of the first candidates. */
function runUntilElection(world: RaftWorld): number[] {
  const listCandidates = () => world.views.filter(({ role }) => role === 'candidate');
  world.runUntil(() => listCandidates().length > 0, maxOpeningTicks);
  return listCandidates().map(({ id }) => id);
}

/** Returns whether two nodes campaign at once, and wait long enough for a delayed request's vote. */
function hasLongRace(world: RaftWorld): boolean {
  const candidates = runUntilElection(world);
  if (candidates.length !== 2) return false;
  for (const id of candidates) world.choose(`cut-${id}`);
  world.runUntil(() => false, delayTicks + 2 * messageTicks[1]);
  return world.views.every(({ id, term }) => term === 1 || !candidates.includes(id));
}
