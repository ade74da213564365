/// <reference lib="dom" />
import { type FramePicture, frameMarkup } from './frame-markup.ts';
import { PictureView } from './picture-view.ts';

/** Shows the pictures of a simulation's frames, one after another. */
export class FrameView {
  readonly #host: HTMLElement;
  readonly #view: PictureView;

  constructor(host: HTMLElement) {
    this.#host = host;
    this.#view = new PictureView(host);
  }

  show(frame: FramePicture): void {
    if (frame.cluster) this.#view.show(frame.cluster);
    else this.#host.innerHTML = frameMarkup(frame).text;
  }
}
