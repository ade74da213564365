import { type Choice, type Frame, type SimulationRun, t } from '#simulation';
import { ChallengeRun } from './challenge-run.ts';
import { challenges } from './challenges.ts';
import type { RaftClasses } from './peer.ts';
import { RaftWorld } from './raft-world.ts';

/** Switches between free play and the challenges. Each starts afresh, whatever came before. */
export class RaftRun implements SimulationRun {
  private current: RaftWorld | ChallengeRun;

  constructor(
    private readonly classes: RaftClasses,
    private readonly seed: number,
  ) {
    this.current = new RaftWorld(classes, seed);
  }

  step(): void {
    this.current.step();
  }

  choices(): Choice[] {
    const active = this.current instanceof ChallengeRun ? this.current.challenge : undefined;
    const offers = challenges.map((challenge) =>
      challenge === active
        ? { id: 'leave', label: t('leave this challenge') }
        : { id: challenge.id, label: t(challenge.label) },
    );
    return [...this.current.choices(), ...offers];
  }

  choose(id: string): void {
    const challenge = challenges.find((each) => each.id === id);
    if (challenge) this.current = new ChallengeRun(this.classes, challenge);
    else if (id === 'leave') this.current = new RaftWorld(this.classes, this.seed);
    else this.current.choose(id);
  }

  frame(): Frame {
    return this.current.frame();
  }
}
