import { msg } from '../../text/messages.ts';
import type { PodPicture } from './cluster-picture.ts';
import { highlight, joinLines, maxWidth, widthOf } from './line-layout.ts';
import { type Line, span, type Tone } from './picture.ts';

/**
 * The symbol, tone and legend text of each Pod state. The symbols' ASCII fallbacks are distinct
 * too. Display a label with `t`.
 */
export const podSymbols: Readonly<
  Record<PodPicture['state'], { symbol: string; tone: Tone; label: string }>
> = {
  running: { symbol: '■', tone: 'good', label: msg('pod::running') },
  starting: { symbol: '◐', tone: 'warn', label: msg('pod::starting') },
  waiting: { symbol: '○', tone: 'warn', label: msg('pod::waiting') },
  failing: { symbol: '✗', tone: 'bad', label: msg('pod::failing') },
  leaving: { symbol: '◌', tone: 'dim', label: msg('pod::stopping') },
};

/** What to show next to a Pod's symbol. `bar` is the length of the longest request bar. */
interface DetailLevel {
  readonly name?: (name: string) => string;
  readonly hasNote?: true;
  readonly bar: number;
}

/** The levels of detail, from most to least detailed. */
const detailLevels: readonly DetailLevel[] = [
  { name: (name) => name, hasNote: true, bar: 16 },
  { name: shortName, hasNote: true, bar: 16 },
  { name: shortName, hasNote: true, bar: 8 },
  { hasNote: true, bar: 8 },
  { bar: 8 },
  { bar: 4 },
];

/**
 * Draws one line per group of Pods, at the highest level of detail that fits all groups. If even
 * the bare symbols don't fit, the group is shown as counts.
 */
export function drawPods(
  groups: readonly (readonly PodPicture[])[],
  columns: number,
  isBrief: boolean,
): Line[] {
  const maxRequests = Math.max(1, ...groups.flat().map(({ requests = 0 }) => requests));
  const candidates = (isBrief ? detailLevels.slice(-1) : detailLevels).map((detail) =>
    groups.map((pods) => {
      const drawn = pods.map((pod) => drawPod(pod, detail, maxRequests));
      const hasOnlySymbols = drawn.every((pod) => pod.every(({ text }) => !text.includes(' ')));
      return joinLines(drawn, hasOnlySymbols ? 1 : 2);
    }),
  );
  return (
    candidates.find((lines) => maxWidth(lines) <= columns) ??
    candidates
      .at(-1)!
      .map((line, at) => (widthOf(line) <= columns ? line : drawPodCounts(groups[at]!)))
  );
}

function drawPod(pod: PodPicture, { name, hasNote, bar }: DetailLevel, maxRequests: number): Line {
  const { symbol, tone } = podSymbols[pod.state];
  const { requests, note } = pod;
  const named = joinLines([[span(symbol, tone)], [span(name?.(pod.name) ?? '')]], 1);
  const length = Math.ceil((bar * (requests ?? 0)) / maxRequests);
  return joinLines(
    [
      highlight(named, pod.mine),
      [span('━'.repeat(length), 'accent')],
      requests === undefined ? [] : [span(String(requests), 'strong')],
      hasNote && note ? [span(`(${note})`, pod.state === 'failing' ? 'bad' : 'dim')] : [],
    ],
    1,
  );
}

/** Draws the number of Pods in each state, such as `■ ×40  [◐ ×2]`. */
function drawPodCounts(pods: readonly PodPicture[]): Line {
  const counts = Object.entries(podSymbols).flatMap(([state, { symbol, tone }]) =>
    [false, true].map((mine) => {
      const { length } = pods.filter((pod) => pod.state === state && Boolean(pod.mine) === mine);
      return length > 0 ? highlight([span(symbol, tone), span(` ×${length}`)], mine) : [];
    }),
  );
  return joinLines(counts, 2);
}

/**
 * Removes the template hash from the name of a Deployment's Pod, so that more names fit:
 * `web-x2k9p`.
 */
export function shortName(name: string): string {
  return name.replace(/-[^-]+(?=-[^-]+$)/, '');
}
