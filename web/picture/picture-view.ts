/// <reference lib="dom" />
import morphdom from 'morphdom';
import type { CallPicture, ClusterPicture } from '#simulation';
import { type PictureControls, pictureMarkup } from './picture-markup.ts';

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
const transition = { duration: 500, easing: 'cubic-bezier(0.3, 0, 0.2, 1)' };

/**
 * Shows a sequence of cluster pictures. Each Pod keeps its DOM element, so it retains focus and can
 * animate to its new position.
 */
export class PictureView {
  readonly #host: HTMLElement;
  #call: CallPicture | undefined;

  constructor(host: HTMLElement) {
    this.#host = host;
    new ResizeObserver(() => this.#drawWire()).observe(host);
  }

  show(picture: ClusterPicture, controls?: PictureControls): void {
    const listPods = () => [...this.#host.querySelectorAll('.pod')];
    const before = new Map(listPods().map((pod) => [pod, pod.getBoundingClientRect()]));
    for (const animation of listPods().flatMap((pod) => pod.getAnimations())) animation.cancel();
    const { text } = pictureMarkup(picture, controls);
    morphdom(this.#host, `<div>${text}</div>`, { childrenOnly: true });
    this.#call = picture.call;
    const wire = this.#drawWire();
    if (reducedMotion.matches) return;
    wire?.firstElementChild?.animate({ strokeDashoffset: [1, 0] }, transition);
    wire?.lastElementChild?.animate({ opacity: [0, 0, 1] }, transition);
    for (const pod of listPods()) animatePod(pod, before.get(pod));
  }

  /** Highlights both ends of the current call, and connects them unless one contains the other. */
  #drawWire(): Element | undefined {
    const named = [...this.#host.querySelectorAll<HTMLElement>('[data-name]')];
    const [from, to] = [this.#call?.from, this.#call?.to].map((name) =>
      named.find(({ dataset }) => dataset.name === name),
    );
    from?.classList.add('speaks');
    to?.classList.add('hears');
    if (!from || !to || from.contains(to) || to.contains(from)) return undefined;
    const wire = this.#host.querySelector('.wire')!;
    const origin = wire.getBoundingClientRect();
    const [start, end] = [from, to].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return new DOMRect(x - origin.x, y - origin.y, width, height);
    }) as [DOMRect, DOMRect];
    const isAmongRows = [from, to].some((element) => element.matches('.in-rows .part'));
    const points = isAmongRows ? curveThroughMargin(start, end) : curveBetweenEdges(start, end);
    wire.firstElementChild!.setAttribute('d', `M${points[0]} C${points.slice(1).join(' ')}`);
    wire.lastElementChild!.setAttribute('transform', `translate(${points[3]})`);
    wire.classList.add('drawn');
    return wire;
  }
}

/** The four control points of a cubic Bézier curve, as [x, y] pairs. */
type Curve = readonly (readonly [number, number])[];

function curveThroughMargin(start: DOMRect, end: DOMRect): Curve {
  const [y1, y2] = [start.y + start.height / 2, end.y + end.height / 2];
  return [
    [start.x, y1],
    [-4, y1],
    [-4, y2],
    [end.x, y2],
  ];
}

function curveBetweenEdges(start: DOMRect, end: DOMRect): Curve {
  const [x1, x2] = [start.x + start.width / 2, end.x + end.width / 2];
  const isLevel = start.top < end.bottom && end.top < start.bottom;
  const goesDown = start.top < end.top;
  const y1 = isLevel || goesDown ? start.bottom : start.top;
  const y2 = isLevel || !goesDown ? end.bottom : end.top;
  const bend = (y1 + y2) / 2 + (isLevel ? 36 : 0);
  return [
    [x1, y1],
    [x1, bend],
    [x2, bend],
    [x2, y2],
  ];
}

function animatePod(pod: Element, before: DOMRect | undefined): void {
  if (!before) return void pod.animate({ opacity: [0, 1], scale: [0.5, 1] }, transition);
  const now = pod.getBoundingClientRect();
  const offset = `${before.x - now.x}px ${before.y - now.y}px`;
  if (offset !== '0px 0px') pod.animate({ translate: [offset, '0 0'] }, transition);
}
