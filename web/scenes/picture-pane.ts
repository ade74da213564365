/// <reference lib="dom" />
import type { PicturePort, ShownCluster } from '../../bin/index.ts';
import { markup } from '../../text/index.ts';
import { PictureView } from '../picture/picture-view.ts';

const content = markup`<p class="bar"><span>This cluster and its machines are simulated.</span><button type="button">Edit your file</button></p>
<p class="coming" role="status">Running the scene in your browser …</p>
<div class="drawing" tabindex="0" role="group" aria-label="Picture of the cluster"><div></div></div>`;

/** Shows the cluster of a scene or a simulation over the pane beside the terminal. It makes room while the editor has the focus. */
export class PicturePane implements PicturePort {
  readonly #pane = Object.assign(document.createElement('div'), {
    id: 'cluster',
    innerHTML: content.text,
  });
  readonly #view = new PictureView(this.#pane.querySelector('.drawing > div')!);
  #shown: string | undefined;

  constructor(edit: () => void) {
    this.#pane.querySelector('button')!.onclick = edit;
    // The terminal keeps the keys, because it is the player.
    this.#pane.onmousedown = (event) => event.preventDefault();
  }

  /** A narrow window has one pane at a time. */
  isVisible(): boolean {
    return findHost().offsetLeft > findHost().offsetWidth / 2;
  }

  show(cluster: ShownCluster): void {
    const shown = JSON.stringify(cluster);
    if (shown === this.#shown) return;
    this.#shown = shown;
    if (!cluster) {
      this.#pane.remove();
      return;
    }
    const host = findHost();
    if (this.#pane.parentElement !== host) host.prepend(this.#pane);
    this.#pane.classList.toggle('waits', cluster === 'coming');
    if (cluster !== 'coming') this.#view.show(cluster);
  }
}

function findHost(): HTMLElement {
  return document.querySelector('#file:not([hidden]), #welcome:not([hidden])')!;
}
