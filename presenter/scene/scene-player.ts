import type { SceneEvent } from '../../cluster/index.ts';
import { logAndDescribeError } from '../error-reporting.ts';
import type { ScenePort, SharedPorts } from '../ports/ports.ts';
import type { RunnerAction } from '../runner-action.ts';

const beatMs = 200;

/**
 * Returns how many beats (animation ticks) an event stays on screen, so that there is time to read
 * it.
 */
export function getEventBeats({ kind }: SceneEvent): number {
  return { preparing: 0, step: 10, call: 14, seen: 8, picture: 2, end: 0 }[kind];
}

/**
 * Plays the scene of the open screen. Events are dispatched as they arrive, and a timer dispatches
 * the beats that pace them.
 */
export class ScenePlayer {
  private controller = new AbortController();
  private current: { readonly scene: string; readonly paced: boolean } | null = null;
  /** Scenes share a cluster, so each one waits for the previous one to clean up. */
  private previous: Promise<void> = Promise.resolve();
  /** The beats of all events so far, and how many of them haven't been dispatched yet. */
  private beats = { total: 0, remaining: 0 };
  private cancelBeat: (() => void) | null = null;

  constructor(
    private readonly ports: Pick<SharedPorts, 'clock' | 'log'> & {
      readonly cluster: ScenePort;
    },
    private readonly dispatch: (action: RunnerAction) => void,
  ) {}

  /** Plays a scene and stops any other. No beats are dispatched unless `paced` is set. */
  play(scene: string, paced: boolean): void {
    this.stop();
    this.current = { scene, paced };
    this.controller = new AbortController();
    const { signal } = this.controller;
    this.previous = this.previous.then(() => this.streamEvents(scene, signal));
  }

  /** Restarts the scene when its exercise's file is saved. */
  handleAction(action: { readonly type: string; readonly exercise?: string }): void {
    if (!this.current) return;
    if (action.type !== 'grading-started' || action.exercise !== this.current.scene) return;
    this.dispatch({ type: 'scene-restarted' });
    this.play(this.current.scene, this.current.paced);
  }

  /** Restarts the timer with enough beats for the whole scene. */
  resume(): void {
    this.beats.remaining = this.beats.total;
    this.scheduleBeat();
  }

  stop(): void {
    this.controller.abort();
    this.cancelBeat?.();
    this.cancelBeat = null;
    this.current = null;
    this.beats = { total: 0, remaining: 0 };
  }

  private async streamEvents(scene: string, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    try {
      for await (const event of this.ports.cluster.playScene(scene, signal)) {
        if (!signal.aborted) this.handleEvent(event);
      }
    } catch (error) {
      if (signal.aborted) return;
      this.handleEvent({
        kind: 'end',
        ok: false,
        text: logAndDescribeError(error as Error, this.ports.log),
      });
    }
  }

  private handleEvent(event: SceneEvent): void {
    this.dispatch({ type: 'scene-event', event });
    this.beats.total += getEventBeats(event);
    this.beats.remaining += getEventBeats(event);
    this.scheduleBeat();
  }

  private scheduleBeat(): void {
    if (this.cancelBeat || this.beats.remaining === 0 || !this.current?.paced) return;
    this.cancelBeat = this.ports.clock.after(beatMs, () => {
      this.cancelBeat = null;
      this.beats.remaining -= 1;
      this.dispatch({ type: 'scene-beat' });
      this.scheduleBeat();
    });
  }
}
