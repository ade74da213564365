/// <reference lib="dom" />
import type { ClusterPicture } from '#simulation';
import { type PictureControls, pictureMarkup } from './picture-markup.ts';
import { Stage } from './stage.ts';

/** Shows a sequence of cluster pictures. */
export class PictureView {
  readonly #stage: Stage;

  constructor(host: HTMLElement) {
    this.#stage = new Stage(host);
  }

  show(picture: ClusterPicture, controls?: PictureControls): void {
    this.#stage.show(pictureMarkup(picture, controls));
  }
}
