/// <reference lib="dom" />
// Runs in the page.
import type { ClusterPicture } from '#simulation';
import type { FramePicture } from '../../../../web/picture/frame-markup.ts';
import { FrameView } from '../../../../web/picture/frame-view.ts';
import { PictureView } from '../../../../web/picture/picture-view.ts';

/** Shows each frame in place of the page's own picture, and lists what's wrong with the results. */
export function inspectFrames(selector: string, frames: readonly FramePicture[]): string[] {
  const host = takeOver(selector);
  const view = new FrameView(host);
  return frames.flatMap((frame, i) => {
    view.show(frame);
    return findProblems(host).map((problem) => `frame ${i}: ${problem}`);
  });
}

/** Like `inspectFrames`, for pictures with buttons and switches. */
export function inspectInteractive(
  selector: string,
  pictures: readonly ClusterPicture[],
): string[] {
  const host = takeOver(selector);
  const view = new PictureView(host);
  return pictures.flatMap((picture, i) => {
    view.show(picture, { off: [] });
    return findProblems(host).map((problem) => `picture ${i}: ${problem}`);
  });
}

/** Replaces an element with an empty copy that the page's scripts don't know about. */
function takeOver(selector: string): HTMLElement {
  const original = document.querySelector(selector)!;
  const copy = original.cloneNode() as HTMLElement;
  original.replaceWith(copy);
  return copy;
}

function findProblems(host: HTMLElement): string[] {
  for (const animation of host.getAnimations({ subtree: true })) animation.finish();
  const points = [
    ...host.querySelectorAll<SVGPathElement>('.wire :first-child, .link path'),
  ].flatMap(samplePath);
  const texts = listTexts(host);
  const boxes = [...host.querySelectorAll('.part, .node, .pod')].map((box) => ({
    name: box.textContent,
    rect: box.getBoundingClientRect(),
  }));
  const crossed = [...texts, ...boxes].filter(({ rect }) =>
    points.some((point) => contains(rect, point, -1)),
  );
  const { left, right } = host.getBoundingClientRect();
  const cutOff = texts.filter(({ rect }) => rect.left < left || rect.right > right);
  const unlabeled = [...host.querySelectorAll<HTMLElement>('.pod .name')].filter(
    ({ offsetWidth }) => offsetWidth === 0,
  );
  return [
    ...crossed.map(({ name }) => `a line crosses "${name}"`),
    ...cutOff.map(({ name }) => `"${name}" sticks out`),
    ...unlabeled.map(({ textContent }) => `${textContent} has no label`),
    ...(isConnected(host, points) ? [] : ["the arrow doesn't connect its ends"]),
  ];
}

function isConnected(host: HTMLElement, points: readonly DOMPoint[]): boolean {
  const [from, to] = ['.sender', '.receiver'].map((end) =>
    host.querySelector(`.node:has(${end}), ${end}`),
  );
  if (!from || !to || from === to) return true;
  const [tip] = samplePath(host.querySelector('.wire :last-child')!);
  const touches = (box: Element, point?: DOMPoint) =>
    point !== undefined && contains(box.getBoundingClientRect(), point, 1);
  return touches(from, points[0]) && touches(to, tip);
}

/** Returns a point for every few pixels of a path, in viewport coordinates. */
function samplePath(path: SVGPathElement): DOMPoint[] {
  const matrix = path.getScreenCTM()!;
  return Array.from({ length: Math.ceil(path.getTotalLength() / 3) }, (_, i) =>
    path.getPointAtLength(3 * i).matrixTransform(matrix),
  );
}

/** Lists each visible line of text. Packets are left out because they ride on top of the links. */
function listTexts(host: HTMLElement): { name: string; rect: DOMRect }[] {
  const range = document.createRange();
  return [...host.querySelectorAll(':not(.visually-hidden, .packet *)')]
    .flatMap(({ childNodes }) => [...childNodes].filter((node) => node instanceof Text))
    .filter(({ data }) => data.trim() !== '')
    .flatMap((text) => {
      range.selectNode(text);
      return [...range.getClientRects()].map((rect) => ({ name: text.data, rect }));
    });
}

function contains(
  { left, top, right, bottom }: DOMRect,
  { x, y }: DOMPoint,
  margin: number,
): boolean {
  return x > left - margin && x < right + margin && y > top - margin && y < bottom + margin;
}
