/// <reference lib="dom" />
import {
  type Box,
  boxAround,
  distance,
  getCenter,
  type Layout,
  type Point,
  routeArrow,
} from './route-arrow.ts';

const obstacleSelector = '.part, .node, .lane .pod, .lane > span, .call > .call-label';
const cornerRadius = 7;
const headLength = 7;

/**
 * Draws the arrow of a cluster picture's call: from the sender, through the call's label if that
 * sits between the boxes, to the receiver. For a Pod on a node, it stops at the node's edge.
 */
export function drawArrow(picture: Element): void {
  const [from, to] = ['.sender', '.receiver'].map((selector) =>
    picture.querySelector(selector)?.closest(obstacleSelector),
  );
  const wire = picture.querySelector('.wire');
  if (!wire || from === to) return;
  const label = picture.querySelector<HTMLElement>('.call > .call-label');
  if (label)
    centerLabel(
      label,
      [from, to].flatMap((end) => end ?? []),
    );
  const origin = picture.getBoundingClientRect();
  const boxes = new Map(
    [...picture.querySelectorAll(obstacleSelector)]
      .filter((element) => element.getBoundingClientRect().width > 0)
      .map((element) => [element, measure(element, origin)]),
  );
  const stops = [from, label, to].flatMap((stop) => (stop && boxes.get(stop)) ?? []);
  const legs = routeLegs(stops, {
    bounds: measure(picture, origin),
    obstacles: [...boxes.values()],
  });
  wire.firstElementChild!.setAttribute('d', legs.map(formatLine).join(''));
  wire.lastElementChild!.setAttribute('d', legs.slice(-1).map(formatHead).join(''));
}

/** Slides the label along its row to halfway between the arrow's ends. */
function centerLabel(label: HTMLElement, ends: readonly Element[]): void {
  const row = label.parentElement!.getBoundingClientRect();
  const sum = ends.reduce((total, end) => total + getCenter(end.getBoundingClientRect()).x, 0);
  const slack = (row.width - label.offsetWidth) / 2;
  const offset = sum / ends.length - getCenter(row).x;
  label.style.translate = `${Math.round(Math.max(-slack, Math.min(offset, slack)))}px`;
}

function measure(element: Element, { x, y }: Point): Box {
  const { left, top, right, bottom } = element.getBoundingClientRect();
  return { left: left - x, top: top - y, right: right - x, bottom: bottom - y };
}

/** Connects each stop to the next. A leg avoids the ones before it. */
function routeLegs([from, ...rest]: readonly Box[], { bounds, obstacles }: Layout): Point[][] {
  const leg = from && rest[0] ? routeArrow(from, rest[0], { bounds, obstacles }) : [];
  if (leg.length === 0) return [];
  const segments = leg.slice(1).map((point, i) => boxAround(leg[i]!, point));
  return [leg, ...routeLegs(rest, { bounds, obstacles: [...obstacles, ...segments] })];
}

/** Formats an SVG path with rounded corners. */
function formatLine(points: readonly Point[]): string {
  const commands = points.map((point, i) => {
    const previous = points[i - 1];
    const next = points[i + 1];
    if (!previous || !next) return `${previous ? 'L' : 'M'}${format(point)}`;
    const radius = Math.min(cornerRadius, distance(point, previous) / 2, distance(point, next) / 2);
    const [start, end] = [previous, next].map((other) => format(moveToward(point, other, radius)));
    return `L${start}Q${format(point)} ${end}`;
  });
  return commands.join('');
}

function formatHead(points: readonly Point[]): string {
  const [previous, tip] = points.slice(-2) as [Point, Point];
  const { x, y } = moveToward(tip, previous, headLength);
  const dx = (tip.y - y) / 2;
  const dy = (tip.x - x) / 2;
  return `M${format(tip)}L${x + dx},${y + dy} ${x - dx},${y - dy}Z`;
}

function moveToward(from: Point, to: Point, length: number): Point {
  const share = length / distance(from, to);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

function format({ x, y }: Point): string {
  return `${x},${y}`;
}
