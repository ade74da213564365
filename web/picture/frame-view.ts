/// <reference lib="dom" />
import { maxWidth } from '#simulation';
import { type FramePicture, frameMarkup } from './frame-markup.ts';
import { Stage } from './stage.ts';

/**
 * Shows the frames of one simulation. To keep the picture from jumping, each of its sections keeps
 * the greatest height that it has needed, and character art keeps its greatest width.
 */
export class FrameView {
  readonly #stage: Stage;
  #columns = 0;
  #width = 0;
  #heights: number[] = [];

  /** `onLayout` is called after every change or resize, while nothing is being animated. */
  constructor(
    host: HTMLElement,
    private readonly onLayout?: () => void,
  ) {
    this.#stage = new Stage(host, (picture) => this.#holdHeights(picture));
  }

  show(frame: FramePicture): void {
    this.#columns = Math.max(this.#columns, maxWidth(frame.picture));
    this.#stage.show(frameMarkup(frame, this.#columns));
  }

  #holdHeights(picture: Element): void {
    if (picture.clientWidth !== this.#width) this.#heights = [];
    this.#width = picture.clientWidth;
    const sections = [...picture.children].filter((child) => child instanceof HTMLElement);
    for (const [i, { style }] of sections.entries())
      style.minHeight = this.#heights[i] ? `${this.#heights[i]}px` : '';
    this.onLayout?.();
    this.#heights = sections.map((section) => section.getBoundingClientRect().height);
  }
}
