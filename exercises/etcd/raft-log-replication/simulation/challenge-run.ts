import {
  type Choice,
  createChoice,
  type Frame,
  joinSentences,
  type SimulationRun,
  t,
} from '#simulation';
import type { Challenge } from './challenges.ts';
import { openings } from './openings.ts';
import type { Flaw, RaftClasses } from './peer.ts';
import { RaftWorld } from './raft-world.ts';
import { type Move, Replay } from './replay.ts';

/** An attempt at a challenge. After a win, each step replays it with the safeguard on. */
export class ChallengeRun implements SimulationRun {
  private readonly seed: number;
  private readonly world: RaftWorld;
  private readonly moves: Move[] = [];
  private hintCount = 0;
  private narration: readonly string[];
  /** Set once the user has won. */
  private victory: string | undefined;
  private replay: Replay | undefined;

  constructor(
    private readonly classes: RaftClasses,
    readonly challenge: Challenge,
  ) {
    const opening = openings[challenge.opening];
    this.seed = opening.findSeed((seed) => this.createWorld(seed, challenge.flaw));
    this.world = this.createWorld(this.seed, challenge.flaw);
    this.narration = [opening.play(this.world), t('Nothing fails unless you make it fail.')];
  }

  step(): void {
    if (this.victory === undefined) {
      this.world.step();
      this.narrate();
    } else if (this.replay) {
      this.replay.step();
    } else {
      const world = this.createWorld(this.seed, {});
      this.replay = new Replay(world, this.challenge, { world: this.world, moves: this.moves });
    }
  }

  choices(): Choice[] {
    const hasHints = this.hintCount < this.challenge.hints.length;
    const hint = createChoice('hint', t('show a hint'), !hasHints && t("You've seen every hint."));
    const choices = [...this.world.choices(), hint];
    if (this.victory === undefined) return choices;
    // They stay in the list, so that one key too many can't pick another challenge.
    return choices.map(({ id, label }) => ({ id, label, why: t("You've already won.") }));
  }

  choose(id: string): void {
    if (id === 'hint') {
      this.hintCount += 1;
      this.narration = this.listHints().slice(-1);
      return;
    }
    // A replay has to wait for just as many ticks, whatever happens to the roles in it.
    if (id !== 'wait') this.moves.push({ tick: this.world.tick, id });
    this.world.choose(id);
    this.narrate();
  }

  frame(): Frame {
    const frame = this.replay?.frame() ?? { ...this.world.frame(), sentences: this.narration };
    const text = joinSentences(this.describeStatus(frame));
    return {
      ...frame,
      challenge: { id: this.challenge.id, text, isWon: this.victory !== undefined },
    };
  }

  private describeStatus({ over }: Frame): string[] {
    const { task, explanation } = this.challenge;
    if (!this.victory) return [t(task), ...this.listHints(), ...this.listSetbacks()];
    const invitation = t('Take a step to replay your moves with the safeguard on.');
    if (!this.replay) return [this.victory, t(explanation), invitation];
    return [over ? t(explanation) : t('This is a replay of your attack, with the safeguard on.')];
  }

  private createWorld(seed: number, flaw: Flaw): RaftWorld {
    return new RaftWorld(this.classes, seed, flaw);
  }

  private narrate(): void {
    this.narration = this.world.narration;
    const violation = this.world.findViolation(this.challenge.goal);
    if (violation) this.victory = t(this.challenge.victory, { term: violation.term });
  }

  private listHints(): string[] {
    return this.challenge.hints
      .slice(0, this.hintCount)
      .map((hint, index) => t('Hint {number}: {hint}', { number: index + 1, hint: t(hint) }));
  }

  private listSetbacks(): string[] {
    const setback = this.challenge.describeSetback?.(this.world.views);
    return setback === undefined ? [] : [setback];
  }
}
