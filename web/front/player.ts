import { clipText, textWidth } from '#simulation';
import type { PlaygroundAction, PlaygroundFrame } from './playground/frame.ts';

// How long a frame's text stays on screen. Text similar to the previous one takes less time to
// read.
const newTextMs = 1700;
const similarTextMs = 650;
const shortTextMs = 900;
const maxFrames = 200;

/** What the page should show. */
export interface Playback {
  readonly frame: PlaygroundFrame;
  /** Differs from `frame` after the visitor steps back. */
  readonly latest: PlaygroundFrame;
  readonly isPaused: boolean;
  readonly isAtStart: boolean;
  /** Whether the cluster has settled and this is its last frame. */
  readonly isAtEnd: boolean;
}

/**
 * Requests frames from the cluster one at a time, at reading pace, and keeps them so that the
 * visitor can step back. `post` sends the cluster an action, or null to request the next frame.
 */
export class Player {
  #frames: readonly PlaygroundFrame[] = [];
  #stepsBack = 0;
  #isPaused = false;
  #pendingRequests = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly post: (action: PlaygroundAction | null) => void,
    private readonly show: (playback: Playback) => void,
  ) {}

  /** Sends an action immediately. If the visitor had stepped back, resumes from the present. */
  send(action: PlaygroundAction | null): void {
    clearTimeout(this.#timer);
    if (this.#stepsBack > 0) this.#isPaused = false;
    this.#stepsBack = 0;
    this.#pendingRequests++;
    this.post(action);
  }

  /** Accepts the cluster's response to a request. */
  receive(frame: PlaygroundFrame): void {
    this.#pendingRequests--;
    this.#frames = [...this.#frames, frame].slice(-maxFrames);
    this.#seek(this.#stepsBack > 0 ? this.#stepsBack + 1 : 0);
  }

  togglePause(): void {
    this.#isPaused = !this.#isPaused;
    if (this.#isPaused) this.#seek(this.#stepsBack);
    else this.#advance();
  }

  back(): void {
    this.#isPaused = true;
    this.#seek(this.#stepsBack + 1);
  }

  step(): void {
    this.#isPaused = true;
    this.#advance();
  }

  #advance(): void {
    if (this.#stepsBack > 0) this.#seek(this.#stepsBack - 1);
    else if (this.#pendingRequests > 0 || this.#frames.at(-1)!.isSettled) this.#seek(0);
    else this.send(null);
  }

  #seek(stepsBack: number): void {
    clearTimeout(this.#timer);
    this.#stepsBack = Math.min(stepsBack, this.#frames.length - 1);
    const latest = this.#frames.at(-1)!;
    const frame = this.#frames.at(-1 - this.#stepsBack)!;
    const previous = this.#frames.at(-2 - this.#stepsBack);
    const isAtEnd = frame === latest && frame.isSettled;
    if (!this.#isPaused && !isAtEnd && this.#pendingRequests === 0)
      this.#timer = setTimeout(() => this.#advance(), getDisplayMs(frame, previous));
    this.show({ frame, latest, isPaused: this.#isPaused, isAtStart: !previous, isAtEnd });
  }
}

function getDisplayMs({ text, picture }: PlaygroundFrame, previous?: PlaygroundFrame): number {
  if (!picture.call) return textWidth(text) < 60 ? shortTextMs : newTextMs;
  return clipText(text, 15) === clipText(previous?.text ?? '', 15) ? similarTextMs : newTextMs;
}
