/// <reference lib="dom" />
import morphdom from 'morphdom';
import type { Markup } from '../../text/index.ts';
import { drawArrow } from './draw-arrow.ts';

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
const transition = { duration: 500, easing: 'cubic-bezier(0.3, 0, 0.2, 1)' };

/**
 * Morphs each picture into the next, and keeps its arrow in place. An element with a `data-key` is
 * reused, so it retains focus and can animate to its new position.
 */
export class Stage {
  readonly #host: HTMLElement;
  readonly #adjustLayout: ((picture: Element) => void) | undefined;

  /** `adjustLayout` is called after every change or resize, before the arrow is drawn. */
  constructor(host: HTMLElement, adjustLayout?: (picture: Element) => void) {
    this.#host = host;
    this.#adjustLayout = adjustLayout;
    let width = 0;
    new ResizeObserver(() => {
      // An observer must not resize its own target, so wait for the next frame.
      if (host.clientWidth !== width) requestAnimationFrame(() => this.#layOut());
      width = host.clientWidth;
    }).observe(host);
  }

  show({ text }: Markup): void {
    const before = new Map(this.#listPods().map((pod) => [pod, pod.getBoundingClientRect()]));
    morphdom(this.#host, `<div>${text}</div>`, {
      childrenOnly: true,
      getNodeKey: (node) => (node as Partial<HTMLElement>).dataset?.key,
    });
    this.#layOut();
    if (reducedMotion.matches) return;
    const wire = this.#host.querySelector('.wire');
    wire?.firstElementChild?.animate({ strokeDashoffset: [1, 0] }, transition);
    wire?.lastElementChild?.animate({ opacity: [0, 0, 1] }, transition);
    for (const pod of this.#listPods()) animatePod(pod, before.get(pod));
  }

  #layOut(): void {
    const picture = this.#host.querySelector('.picture');
    if (!picture) return;
    for (const animation of this.#listPods().flatMap((pod) => pod.getAnimations()))
      animation.cancel();
    this.#adjustLayout?.(picture);
    drawArrow(picture);
  }

  #listPods(): Element[] {
    return [...this.#host.querySelectorAll('.pod')];
  }
}

function animatePod(pod: Element, before: DOMRect | undefined): void {
  if (!before) return void pod.animate({ opacity: [0, 1], scale: [0.5, 1] }, transition);
  const now = pod.getBoundingClientRect();
  const offset = `${before.x - now.x}px ${before.y - now.y}px`;
  if (offset !== '0px 0px') pod.animate({ translate: [offset, '0 0'] }, transition);
}
