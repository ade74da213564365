import { expect, it } from 'vitest';
import { Election } from '#reference/etcd/raft-leader-election';
import { Replication } from '#reference/etcd/raft-log-replication';
import { ChallengeRun } from '../../exercises/etcd/raft-log-replication/simulation/challenge-run.ts';
import {
  type Challenge,
  challenges,
} from '../../exercises/etcd/raft-log-replication/simulation/challenges.ts';
import type { RaftClasses } from '../../exercises/etcd/raft-log-replication/simulation/peer.ts';
import type { Frame } from '../../exercises/simulation/index.ts';
import { Player, solutions } from './testing/raft-player.ts';

const references = { Election, Replication } as unknown as RaftClasses;

/** Wins a challenge, and returns every frame of the replay. */
function replay(challenge: Challenge, classes = references): Frame[] {
  const player = new Player(new ChallengeRun(classes, challenge));
  solutions[challenge.id]!(player);
  const frames: Frame[] = [];
  while (frames.length < 20 && !frames.at(-1)?.over) {
    player.run.step();
    frames.push(player.run.frame());
  }
  return frames;
}

const getChallenge = (id: string) => challenges.find((each) => each.id === id)!;

it.each([
  ['blind', 'Node 2 refuses to vote for node 3, whose log is behind its own.'],
  ['longest', 'Node 1 now votes for node 3, whose log is shorter but ends in a later term.'],
  ['forgetful', 'Node 2 refuses to vote for node 3, because it remembers voting in this term.'],
])('the replay of %s stops at the vote that the safeguard changes', (id, reason) => {
  const { over, broken, sentences } = replay(getChallenge(id)).at(-1)!;
  expect([over, broken]).toEqual(['This is where the safeguard stops your attack.', undefined]);
  expect(sentences.slice(-3)).toEqual([
    expect.stringMatching(/^Node \d (denies|votes for) node 3 /),
    over,
    expect.stringContaining(reason),
  ]);
});

it.each(challenges)('the replay of $id repeats the moves with the same timing', (challenge) => {
  const attack = new Player(new ChallengeRun(references, challenge));
  solutions[challenge.id]!(attack);
  const run = new ChallengeRun(references, challenge);
  const pictures = [run.frame().picture];
  for (const input of attack.inputs) {
    if (input.do === 'choose') run.choose(input.id);
    pictures.push(run.frame().picture);
  }
  const frames = replay(challenge);
  expect(frames.map(({ sentences }) => sentences[0]!.replace(/^\d+/, 'N'))).toEqual([
    'The safeguard is back on, and the cluster starts over.',
    'Your moves are repeated.',
    'N ticks pass.',
    'Your moves are repeated.',
    'N ticks pass.',
  ]);
  // After the second set of moves, the safeguard already makes a difference.
  for (const { picture } of frames.slice(0, 3)) expect(pictures).toContainEqual(picture);
});

it('reports a bug if the attack also works with the safeguard on', () => {
  class Forgetful extends Election {
    constructor(...[config, ...rest]: ConstructorParameters<typeof Election>) {
      const hardState = config.hardState && { ...config.hardState, vote: 0 };
      super({ ...config, ...(hardState && { hardState }) }, ...rest);
    }
  }
  const classes = { ...references, Election: Forgetful } as unknown as RaftClasses;
  const { over, broken, sentences } = replay(getChallenge('forgetful'), classes).at(-1)!;
  expect(over).toContain('this code has a bug');
  expect([broken, sentences.at(-1)]).toEqual([true, over]);
});
