import { countNoun } from '../../text/words.ts';
import type { ItemPicture, NodePicture, PartPicture, PodPicture } from './cluster-picture.ts';
import { drawPods } from './draw-pods.ts';
import { span } from './picture.ts';
import { marked, padded, spaced, widest, widthOf } from './pieces.ts';
import type { Line, Tone } from './simulation.ts';

/** Six boxes. The notes stand behind this room, so that they stay where they are while few Pods come and go. */
const leastPodColumns = 11;
const noteGap = 4;
const barColumns = 10;

/** What stands before and behind an item's text. */
const itemLooks: Readonly<Record<NonNullable<ItemPicture['state']>, [string, string, Tone]>> = {
  new: ['+', '', 'good'],
  gone: ['', ' (gone)', 'dim'],
  missing: ['✗ ', ' (missing)', 'bad'],
  wrong: ['✗ ', '', 'bad'],
};

/** A part's items and its note. Where they do not fit, the oldest of the ordinary items are left out first. */
export function drawPart({ items = [], note = '', isWrong }: PartPicture, columns: number): Line {
  const said = [span(isWrong && note ? `✗ ${note}` : note, isWrong ? 'bad' : 'dim')];
  const byWorth = items.toSorted((a, b) => worthOf(a) - worthOf(b));
  for (let left = Math.max(0, items.length - columns); ; left++) {
    const shown = new Set(byWorth.slice(left));
    const drawn = items.filter((item) => shown.has(item)).map(drawItem);
    const line = spaced([...drawn, left > 0 ? [span(`… ${left} more`, 'dim')] : [], said], 2);
    if (widthOf(line) <= columns || left >= items.length) return line;
  }
}

function worthOf({ state, mine }: ItemPicture): number {
  if (state === 'missing' || state === 'wrong') return 2;
  return state || mine ? 1 : 0;
}

function drawItem({ text, state, mine }: ItemPicture): Line {
  const [before, behind, tone] = state ? itemLooks[state] : (['', '', 'plain'] as const);
  return marked([span(`${before}${text}${behind}`, tone)], mine);
}

/** Each node's load, Pods and note, in three columns. */
export function drawNodes(
  nodes: readonly NodePicture[],
  columns: number,
  isBrief: boolean,
): Line[] {
  const [loads, notes] = [nodes.map(drawLoad), nodes.map(drawNote)];
  const loadColumns = widest(loads) && widest(loads) + 2;
  const noteColumns = widest(notes) && widest(notes) + noteGap;
  const room = Math.max(leastPodColumns, columns - loadColumns - noteColumns);
  const groups = nodes.map(({ pods }) => pods);
  const pods = drawPods(groups, room, isBrief);
  const noteAt = Math.max(leastPodColumns, widest(pods)) + noteGap;
  return nodes.map((_, at) => [
    ...padded(loads[at]!, loadColumns),
    ...(widthOf(notes[at]!) > 0 ? [...padded(pods[at]!, noteAt), ...notes[at]!] : pods[at]!),
  ]);
}

/** The Pods without a node. */
export function drawWaiting(pods: readonly PodPicture[], columns: number, isBrief: boolean): Line {
  const [line = []] = drawPods([pods], columns, isBrief);
  if (!isBrief) return line;
  const noteAt = Math.max(leastPodColumns, widthOf(line)) + noteGap;
  return [...padded(line, noteAt), span(countNoun(pods.length, 'Pod'))];
}

/** Does it carry more than it can? */
export function isOverloaded({ load }: NodePicture): boolean {
  return load !== undefined && load.used > load.capacity;
}

/** `██████░░░░ 3/5 CPUs`. Only a node that is full has a full bar, and an overload sticks out of it. */
function drawLoad(node: NodePicture): Line {
  if (!node.load) return [];
  const { used, capacity, unit } = node.load;
  const figures = `${used}/${capacity} ${unit}`;
  if (isOverloaded(node)) return [span(`${'█'.repeat(barColumns)}▶▶ ${figures}`, 'bad')];
  const share = used > 0 ? Math.max(1, Math.floor((barColumns * used) / capacity)) : 0;
  return [
    span('█'.repeat(share), 'good'),
    span('░'.repeat(barColumns - share), 'dim'),
    span(` ${figures}`),
  ];
}

function drawNote(node: NodePicture): Line {
  const troubles = [!node.isReady && 'not ready', isOverloaded(node) && 'overloaded'];
  const text = [...troubles, node.note].filter(Boolean).join(', ');
  return [span(text, node.isWrong || troubles.some(Boolean) ? 'bad' : 'plain')];
}
