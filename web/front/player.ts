/// <reference lib="dom" />
import { assetUrl } from '../frame/site-url.ts';
import type { PlaygroundAction, PlaygroundFrame } from './playground/frame.ts';

/**
 * How long a frame's text stays on screen. Text similar to the previous one takes less time to
 * read.
 */
const [newTextMs, similarTextMs, shortTextMs] = [1700, 650, 900];

/**
 * Requests frames from the cluster's worker one at a time, at reading pace. User actions are sent
 * immediately.
 */
export class Player {
  readonly #worker = new Worker(assetUrl('playground.js'));
  #timer: ReturnType<typeof setTimeout> | undefined;
  #pendingRequests = 0;
  #lastFrame: PlaygroundFrame | undefined;

  constructor(show: (frame: PlaygroundFrame, isIdle: boolean) => void, onError: () => void) {
    this.#worker.onerror = () => {
      this.#worker.terminate();
      onError();
    };
    this.#worker.onmessage = ({
      data,
    }: MessageEvent<{ frame: PlaygroundFrame; isIdle: boolean }>) => {
      const { frame, isIdle } = data;
      const ms = this.#getDisplayMs(frame);
      this.#lastFrame = frame;
      if (--this.#pendingRequests === 0 && !isIdle)
        this.#timer = setTimeout(() => this.send(null), ms);
      show(frame, isIdle);
    };
    this.send(null);
  }

  /** Sends a user action, or null to request the next frame. */
  send(action: PlaygroundAction | null): void {
    clearTimeout(this.#timer);
    this.#pendingRequests++;
    this.#worker.postMessage(action);
  }

  #getDisplayMs({ text, picture }: PlaygroundFrame): number {
    if (!picture.call) return text.length < 60 ? shortTextMs : newTextMs;
    return text.slice(0, 15) === this.#lastFrame?.text.slice(0, 15) ? similarTextMs : newTextMs;
  }
}
