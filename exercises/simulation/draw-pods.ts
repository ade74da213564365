import type { PodPicture } from './cluster-picture.ts';
import { span } from './picture.ts';
import { marked, spaced, widest, widthOf } from './pieces.ts';
import type { Line, Tone } from './simulation.ts';

/** How each state of a Pod looks, and what a legend says of it. The signs differ in ASCII, too. */
export const podSigns: Readonly<
  Record<PodPicture['state'], { sign: string; tone: Tone; says: string }>
> = {
  running: { sign: '■', tone: 'good', says: 'running' },
  starting: { sign: '◐', tone: 'warn', says: 'starting' },
  waiting: { sign: '○', tone: 'warn', says: 'waiting' },
  failing: { sign: '✗', tone: 'bad', says: 'failing' },
  leaving: { sign: '◌', tone: 'dim', says: 'stopping' },
};

/** What is shown beside a Pod's sign. `bar` is the length of the longest bar of requests. */
interface Detail {
  readonly name?: (name: string) => string;
  readonly hasNote?: true;
  readonly bar: number;
}

/** From the most to the least. */
const details: readonly Detail[] = [
  { name: (name) => name, hasNote: true, bar: 16 },
  { name: shortName, hasNote: true, bar: 16 },
  { name: shortName, hasNote: true, bar: 8 },
  { hasNote: true, bar: 8 },
  { bar: 8 },
  { bar: 4 },
];

/** A line for each group of Pods, all in the most detail that fits. A group for which even boxes are too wide is counted. */
export function drawPods(
  groups: readonly (readonly PodPicture[])[],
  columns: number,
  isBrief: boolean,
): Line[] {
  const most = Math.max(1, ...groups.flat().map(({ requests = 0 }) => requests));
  const tried = (isBrief ? details.slice(-1) : details).map((detail) =>
    groups.map((pods) => {
      const drawn = pods.map((pod) => drawPod(pod, detail, most));
      const areBoxes = drawn.every((pod) => pod.every(({ text }) => !text.includes(' ')));
      return spaced(drawn, areBoxes ? 1 : 2);
    }),
  );
  return (
    tried.find((lines) => widest(lines) <= columns) ??
    tried.at(-1)!.map((line, at) => (widthOf(line) <= columns ? line : countPods(groups[at]!)))
  );
}

function drawPod(pod: PodPicture, { name, hasNote, bar }: Detail, most: number): Line {
  const { sign, tone } = podSigns[pod.state];
  const { requests, note } = pod;
  const named = spaced([[span(sign, tone)], [span(name?.(pod.name) ?? '')]], 1);
  const length = Math.ceil((bar * (requests ?? 0)) / most);
  return spaced(
    [
      marked(named, pod.mine),
      [span('━'.repeat(length), 'accent')],
      requests === undefined ? [] : [span(String(requests), 'strong')],
      hasNote && note ? [span(`(${note})`, pod.state === 'failing' ? 'bad' : 'dim')] : [],
    ],
    1,
  );
}

/** `■ ×40  [◐ ×2]` */
function countPods(pods: readonly PodPicture[]): Line {
  const counts = Object.entries(podSigns).flatMap(([state, { sign, tone }]) =>
    [false, true].map((mine) => {
      const { length } = pods.filter((pod) => pod.state === state && Boolean(pod.mine) === mine);
      return length > 0 ? marked([span(sign, tone), span(` ×${length}`)], mine) : [];
    }),
  );
  return spaced(counts, 2);
}

/** The name of a Deployment's Pod without the hash in its middle, so that more of them fit: `web-x2k9p`. */
export function shortName(name: string): string {
  return name.replace(/-[^-]+(?=-[^-]+$)/, '');
}
