export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Where an arrow may go: inside `bounds`, and around `obstacles`, which include its two ends. */
export interface Layout {
  readonly bounds: Box;
  readonly obstacles: readonly Box[];
}

/** A straight stub that leads from the edge of a box to a lane. */
interface Port {
  readonly edge: Point;
  readonly lane: Point;
  readonly cost: number;
}

interface Route {
  readonly points: readonly Point[];
  readonly cost: number;
}

/** The distances from a box at which an arrow may run, in pixels. */
const laneOffsets = { narrow: 4, wide: 13 } as const;
const minClearance = 1.5;
/** Each cost is the detour, in pixels, that it's worth taking to avoid it. */
const costs = { bend: 30, shortStub: 300, offCenterPerPixel: 1.1, narrowPerPixel: 1.2 } as const;

/**
 * Finds a short path of horizontal and vertical segments between two boxes, with few bends. Returns
 * its corners, or an empty list if the way is blocked.
 */
export function routeArrow(from: Box, to: Box, layout: Layout): Point[] {
  const starts = listPorts(from, to, layout, laneOffsets.narrow);
  // The arrowhead needs a long stub, so a short one is the last resort.
  const ends = [
    ...listPorts(to, from, layout, laneOffsets.wide),
    ...listPorts(to, from, layout, laneOffsets.narrow, costs.shortStub),
  ];
  const listNeighbors = createGrid(layout, [...starts, ...ends]);
  const queue: Route[] = starts.map(({ edge, lane, cost }) => ({ points: [edge, lane], cost }));
  const visited = new Set<string>();
  // Dijkstra's algorithm. Bends have a cost, so a state is a point and the direction of travel.
  while (queue.length > 0) {
    const route = queue.sort((a, b) => b.cost - a.cost).pop()!;
    const [previous, point] = route.points.slice(-2) as [Point, Point];
    if (ends.some(({ edge }) => edge === point)) return [...route.points];
    const state = `${point.x} ${point.y} ${getDirection(previous, point)}`;
    if (visited.has(state)) continue;
    visited.add(state);
    for (const { edge, lane, cost } of ends) {
      if (distance(lane, point) === 0) queue.push(...extend(route, edge, cost));
    }
    for (const next of listNeighbors(point)) {
      const isRoomy = isClear(point, next, layout.obstacles, 2 * laneOffsets.narrow);
      queue.push(
        ...extend(route, next, distance(point, next) * (isRoomy ? 1 : costs.narrowPerPixel)),
      );
    }
  }
  return [];
}

/** Returns the smallest box that contains both points. */
export function boxAround(a: Point, b: Point): Box {
  return {
    left: Math.min(a.x, b.x),
    top: Math.min(a.y, b.y),
    right: Math.max(a.x, b.x),
    bottom: Math.max(a.y, b.y),
  };
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

export function getCenter({ left, top, right, bottom }: Box): Point {
  return { x: Math.round((left + right) / 2), y: Math.round((top + bottom) / 2) };
}

/** Returns the route continued to `next`, or nothing if it would have to double back. */
function extend({ points, cost }: Route, next: Point, extraCost: number): Route[] {
  const [previous, point] = points.slice(-2) as [Point, Point];
  const direction = getDirection(previous, point);
  if (direction === getDirection(next, point)) return [];
  return direction === getDirection(point, next)
    ? [{ points: points.with(-1, next), cost: cost + extraCost }]
    : [{ points: [...points, next], cost: cost + extraCost + costs.bend }];
}

/** Lists the usable ports in the middle of each side, and those that face the other box or a gutter. */
function listPorts(box: Box, other: Box, layout: Layout, length: number, cost = 0): Port[] {
  const { narrow, wide } = laneOffsets;
  const center = getCenter(box);
  const overlap = (Math.max(box.left, other.left) + Math.min(box.right, other.right)) / 2;
  const gutters = layout.obstacles.map(({ right }) => right + narrow);
  const linedUp = [
    getCenter(other).x,
    overlap,
    other.left - wide,
    other.right + wide,
    ...gutters,
  ].filter((x) => x >= box.left + wide && x <= box.right - wide);
  const sidePort = (x: number, dx: number) => ({
    edge: { x, y: center.y },
    lane: { x: x + dx, y: center.y },
    cost,
  });
  const portsAlong = (y: number, dy: number) =>
    [center.x, ...linedUp].map((x) => ({
      edge: { x, y },
      lane: { x, y: y + dy },
      cost: cost + Math.abs(x - center.x) * costs.offCenterPerPixel,
    }));
  const others = layout.obstacles.filter((obstacle) => obstacle !== box);
  return [
    sidePort(box.left, -length),
    sidePort(box.right, length),
    ...portsAlong(box.top, -length),
    ...portsAlong(box.bottom, length),
  ].filter(({ edge, lane }) => contains(layout.bounds, lane) && isClear(edge, lane, others));
}

/** Lays lanes along the obstacles and through the ports. Returns a function that lists the moves. */
function createGrid(
  { bounds, obstacles }: Layout,
  ports: readonly Port[],
): (point: Point) => Point[] {
  const corners = obstacles.flatMap(({ left, top, right, bottom }) =>
    Object.values(laneOffsets).flatMap((offset) => [
      { x: left - offset, y: top - offset },
      { x: right + offset, y: bottom + offset },
    ]),
  );
  const points = [...corners, ...ports.map(({ lane }) => lane)];
  const listLanes = (axis: keyof Point) =>
    [...new Set(points.map((point) => point[axis]))].sort((a, b) => a - b);
  const lanes = { x: listLanes('x'), y: listLanes('y') };
  return (point) =>
    (['x', 'y'] as const)
      .flatMap((axis) => {
        const index = lanes[axis].indexOf(point[axis]);
        return lanes[axis]
          .filter((_, i) => Math.abs(i - index) === 1)
          .map((lane) => ({ ...point, [axis]: lane }));
      })
      .filter((next) => contains(bounds, next) && isClear(point, next, obstacles));
}

function isClear(a: Point, b: Point, obstacles: readonly Box[], margin = minClearance): boolean {
  const { left, top, right, bottom } = boxAround(a, b);
  return obstacles.every(
    (box) =>
      Math.max(box.left - right, left - box.right, box.top - bottom, top - box.bottom) >= margin,
  );
}

function contains({ left, top, right, bottom }: Box, { x, y }: Point): boolean {
  return x >= left && x <= right && y >= top && y <= bottom;
}

function getDirection(from: Point, to: Point): number {
  return Math.atan2(Math.sign(to.y - from.y), Math.sign(to.x - from.x));
}
