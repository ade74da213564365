/// <reference lib="dom" />
import type { PicturePort, ShownCluster } from '../../bin/index.ts';
import { markup } from '../../text/index.ts';
import { PictureView } from '../picture/picture-view.ts';

const content = markup`<p class="bar"><span>This cluster and its machines are simulated.</span><button type="button">Edit your file</button></p>
<p class="coming" role="status">Running the scene in your browser …</p>
<div class="drawing" tabindex="0" role="group" aria-label="Picture of the cluster"><div></div></div>`;

/**
 * Shows a scene's or simulation's cluster over the pane next to the terminal. It gets out of the
 * way while the editor has focus.
 */
export class PicturePane implements PicturePort {
  readonly #pane = Object.assign(document.createElement('div'), {
    id: 'cluster',
    innerHTML: content.text,
  });
  readonly #view = new PictureView(this.#pane.querySelector('.drawing > div')!);
  #lastRendered: string | undefined;

  constructor(onEdit: () => void) {
    this.#pane.querySelector('button')!.onclick = onEdit;
    // Keep keyboard focus in the terminal, which controls playback.
    this.#pane.onmousedown = (event) => event.preventDefault();
  }

  /** Returns false in a narrow window, which shows only one pane at a time. */
  isVisible(): boolean {
    return findHost().offsetLeft > findHost().offsetWidth / 2;
  }

  show(cluster: ShownCluster): void {
    const serialized = JSON.stringify(cluster);
    if (serialized === this.#lastRendered) return;
    this.#lastRendered = serialized;
    if (!cluster) {
      this.#pane.remove();
      return;
    }
    const host = findHost();
    if (this.#pane.parentElement !== host) host.prepend(this.#pane);
    this.#pane.classList.toggle('waits', cluster === 'pending');
    if (cluster !== 'pending') this.#view.show(cluster);
  }
}

function findHost(): HTMLElement {
  return document.querySelector('#file:not([hidden]), #welcome:not([hidden])')!;
}
