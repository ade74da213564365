import type { Ports, SceneEvent } from '../ports.ts';
import type { Action } from './action.ts';
import { troubleText } from './trouble.ts';

const beatMs = 200;

/** For how many beats an event is shown before the next one comes, so that people can read along. */
export function beatsOf({ kind }: SceneEvent): number {
  return { preparing: 0, step: 10, call: 14, seen: 8, picture: 2, end: 0 }[kind];
}

/** The scene that plays, as long as its screen is in front. It tells each event at once, and beats the time for the screen. */
export class Scenes {
  private playing = new AbortController();
  private wish: { readonly scene: string; readonly paced: boolean } | null = null;
  /** Scenes share one cluster, so each waits until the one before has cleared up. */
  private last: Promise<void> = Promise.resolve();
  /** The beats of all events so far, and how many are still to come. */
  private beats = { all: 0, left: 0 };
  private cancelBeat: (() => void) | null = null;

  constructor(
    private readonly ports: Pick<Ports, 'cluster' | 'clock' | 'log'>,
    private readonly dispatch: (action: Action) => void,
  ) {}

  /** Plays a scene, and stops any other. Without `paced`, there are no beats. */
  play(scene: string, paced: boolean): void {
    this.stop();
    this.wish = { scene, paced };
    this.playing = new AbortController();
    const { signal } = this.playing;
    this.last = this.last.then(() => this.follow(scene, signal));
  }

  /** A save of its file plays the scene again. */
  hear(action: Action): void {
    if (action.type !== 'grading-started' || action.exercise !== this.wish?.scene) return;
    this.dispatch({ type: 'scene-begun' });
    this.play(this.wish.scene, this.wish.paced);
  }

  /** Beats for as long as the whole scene takes. */
  resume(): void {
    this.beats.left = this.beats.all;
    this.beat();
  }

  stop(): void {
    this.playing.abort();
    this.cancelBeat?.();
    this.cancelBeat = null;
    this.wish = null;
    this.beats = { all: 0, left: 0 };
  }

  private async follow(scene: string, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    try {
      for await (const event of this.ports.cluster.playScene(scene, signal))
        if (!signal.aborted) this.tellEvent(event);
    } catch (error) {
      if (signal.aborted) return;
      this.tellEvent({ kind: 'end', ok: false, text: troubleText(error as Error, this.ports.log) });
    }
  }

  private tellEvent(event: SceneEvent): void {
    this.dispatch({ type: 'scene-told', event });
    this.beats.all += beatsOf(event);
    this.beats.left += beatsOf(event);
    this.beat();
  }

  private beat(): void {
    if (this.cancelBeat || this.beats.left === 0 || !this.wish?.paced) return;
    this.cancelBeat = this.ports.clock.after(beatMs, () => {
      this.cancelBeat = null;
      this.beats.left -= 1;
      this.dispatch({ type: 'scene-beat' });
      this.beat();
    });
  }
}
