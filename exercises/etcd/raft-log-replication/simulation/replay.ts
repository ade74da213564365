import type { MsgVoteResp } from 'course/kit';
import { type Frame, t } from '#simulation';
import type { Challenge } from './challenges.ts';
import { openings } from './openings.ts';
import type { RaftWorld } from './raft-world.ts';

/** A choice that the user made, and when. */
export interface Move {
  readonly tick: number;
  readonly id: string;
}

/** A winning attempt at a challenge, and the world as it left it. */
interface Attack {
  readonly world: RaftWorld;
  readonly moves: readonly Move[];
}

/**
 * Repeats an attack on a world that has its safeguard. Every safeguard decides how a node votes, so
 * both worlds are the same up to the first vote that differs. That's where the replay ends.
 */
export class Replay {
  private readonly remaining: Move[];
  private narration: readonly string[];
  private ending: Pick<Frame, 'over' | 'broken'> = {};

  constructor(
    private readonly world: RaftWorld,
    private readonly challenge: Challenge,
    private readonly attack: Attack,
  ) {
    this.remaining = [...attack.moves];
    const opening = openings[challenge.opening].play(world);
    this.narration = [t('The safeguard is back on, and the cluster starts over.'), opening];
  }

  /** Makes the moves that are due, or else runs up to the next one. */
  step(): void {
    const { world } = this;
    const nextTick = this.remaining[0]?.tick ?? this.attack.world.tick;
    if (this.remaining.length > 0 && nextTick <= world.tick) {
      this.narration = this.makeMoves();
      return;
    }
    world.runUntil(() => this.findChangedVote() !== undefined, nextTick - world.tick);
    this.narration = world.narration;
    const vote = this.findChangedVote();
    if (vote) this.endAt(vote);
    else if (this.remaining.length === 0) this.endUnchanged();
  }

  frame(): Frame {
    return { ...this.world.frame(), sentences: this.narration, ...this.ending };
  }

  private makeMoves(): string[] {
    const sentences = [t('Your moves are repeated.')];
    while (this.remaining[0] && this.remaining[0].tick <= this.world.tick) {
      this.world.choose(this.remaining.shift()!.id);
      sentences.push(...this.world.narration);
    }
    return sentences;
  }

  private findChangedVote(): MsgVoteResp | undefined {
    const original = this.attack.world.votes;
    return this.world.votes.find(({ reject }, index) => reject !== original[index]?.reject);
  }

  private endAt({ from, to, reject }: MsgVoteResp): void {
    const values = { voter: from, candidate: to };
    // A voter that only compares lengths can also be wrong to refuse.
    const reason = reject
      ? t(this.challenge.refusal, values)
      : t(
          'Node {voter} now votes for node {candidate}, whose log is shorter but ends in a later term. That lets a node with every committed entry win.',
          values,
        );
    const over = t('This is where the safeguard stops your attack.');
    this.narration = [...this.narration, over, reason];
    this.ending = { over };
  }

  private endUnchanged(): void {
    const over = t('Your attack also works with the safeguard on, so this code has a bug.');
    this.narration = [...this.narration, over];
    this.ending = { over, broken: true };
  }
}
