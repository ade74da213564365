import type { Ports, SceneEvent } from '../ports.ts';
import type { Action } from './action.ts';
import { troubleText } from './trouble.ts';

/** How long an event stands alone before the next one comes, so that people can read along. */
const readingMs: Readonly<Record<SceneEvent['kind'], number>> = {
  preparing: 0,
  step: 900,
  call: 1500,
  seen: 700,
  end: 0,
};

/** The scene that plays, as long as its screen is in front. */
export class Scenes {
  private playing = new AbortController();
  /** Scenes share one cluster, so each waits until the one before has cleared up. */
  private last: Promise<void> = Promise.resolve();

  constructor(
    private readonly ports: Pick<Ports, 'cluster' | 'clock' | 'log'>,
    private readonly tell: (action: Action) => void,
  ) {}

  /** Plays a scene, and stops any other. Without `paced`, each event is told as soon as it comes. */
  play(scene: string, paced: boolean): void {
    this.stop();
    this.playing = new AbortController();
    const { signal } = this.playing;
    this.last = this.last.then(() => this.follow(scene, signal, this.teller(signal, paced)));
  }

  stop(): void {
    this.playing.abort();
  }

  private async follow(scene: string, signal: AbortSignal, tell: (event: SceneEvent) => void) {
    if (signal.aborted) return;
    try {
      for await (const event of this.ports.cluster.playScene(scene, signal)) tell(event);
    } catch (error) {
      if (signal.aborted) return;
      tell({ kind: 'end', ok: false, text: troubleText(error as Error, this.ports.log) });
    }
  }

  /** Events wait in a queue, so that the cluster never waits for the reader. */
  private teller(signal: AbortSignal, paced: boolean): (event: SceneEvent) => void {
    const queue: SceneEvent[] = [];
    let cancel: (() => void) | null = null;
    signal.addEventListener('abort', () => cancel?.());
    const tellNext = (): void => {
      cancel = null;
      const event = queue.shift();
      if (!event || signal.aborted) return;
      this.tell({ type: 'scene-told', event });
      const ms = paced ? readingMs[event.kind] : 0;
      if (ms > 0) cancel = this.ports.clock.after(ms, tellNext);
      else tellNext();
    };
    return (event) => {
      queue.push(event);
      if (!cancel) tellNext();
    };
  }
}
