import { expect } from 'vitest';
import type { Frame, RaftPanel, SimulationRun } from '../../../exercises/simulation/index.ts';
import type { SimulationInput } from '../simulation-frame.ts';

/** Plays as a learner would, by looking at the picture. It does nothing more once it has won. */
export class Player {
  readonly inputs: SimulationInput[] = [];
  readonly narration: string[] = [];

  constructor(readonly run: SimulationRun) {}

  get hasWon(): boolean {
    return this.run.frame().challenge!.isWon;
  }

  find(role: string): number[] {
    const { members } = this.run.frame().panels![0] as RaftPanel;
    return members.filter((member) => member.role === role).map(({ id }) => id);
  }

  choose(...ids: string[]): void {
    for (const id of ids) {
      if (this.hasWon) return;
      expect(this.run.choices().filter(({ why }) => !why)).toContainEqual(
        expect.objectContaining({ id }),
      );
      this.run.choose(id);
      this.inputs.push({ do: 'choose', id });
      this.narration.push(...this.run.frame().sentences);
    }
  }

  waitUntil(isDone: () => boolean = () => false): void {
    for (let count = 0; count < 12 && !isDone(); count++) this.choose('wait');
  }

  /** Steps through the replay that follows a win, and returns its last frame. */
  watchReplay(): Frame {
    for (let count = 0; count < 20 && !this.run.frame().over; count++) this.run.step();
    return this.run.frame();
  }
}

/** A way to win each challenge, by its id. */
export const solutions: Record<string, (player: Player) => void> = {
  blind(player) {
    const [leader] = player.find('leader');
    const [voter, behind] = player.find('follower');
    player.choose(`cut-${behind}`, `propose-${leader}`, 'wait', 'wait');
    player.choose(`stop-${leader}`, `stop-${voter}`, 'mend');
    for (let round = 0; round < 12; round++) {
      // A restart keeps the voter from ever timing out.
      player.choose(`start-${voter}`, 'wait', `stop-${voter}`);
      if (round % 2 === 0) player.choose('wait');
    }
  },
  longest(player) {
    const [old] = player.find('leader');
    player.choose(`cut-${old}`, `propose-${old}`, `propose-${old}`);
    player.waitUntil(() => player.find('leader').length === 2);
    const successor = player.find('leader').find((id) => id !== old);
    player.choose('wait', `stop-${successor}`, `join-${old}`);
    player.waitUntil();
  },
  forgetful(player) {
    const [first, second] = player.find('candidate');
    const [voter] = player.find('follower');
    player.choose(`hold-${second}`, 'wait', `cut-${first}`, `stop-${voter}`, `start-${voter}`);
    player.waitUntil();
  },
};
