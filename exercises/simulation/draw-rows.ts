import { msg, plural, t } from '../../text/messages.ts';
import type { ItemPicture, NodePicture, PartPicture, PodPicture } from './cluster-picture.ts';
import { drawPods } from './draw-pods.ts';
import { joinClauses } from './join-clauses.ts';
import { highlight, joinLines, maxWidth, padLine, widthOf } from './line-layout.ts';
import { type Line, span, type Tone } from './picture.ts';

/**
 * Enough for six Pod symbols. Notes start after this width, so that they don't move while a few
 * Pods come and go.
 */
const minPodColumns = 11;
const noteGap = 4;
const barColumns = 10;

/** The template and tone for each item state. */
const itemStyles: Readonly<Record<NonNullable<ItemPicture['state']>, [string, Tone]>> = {
  new: ['+{item}', 'good'],
  gone: [msg('{item} (gone)'), 'dim'],
  missing: [msg('✗ {item} (missing)'), 'bad'],
  wrong: ['✗ {item}', 'bad'],
};

/**
 * Draws a component's items and note. If they don't fit, the oldest ordinary items are hidden
 * first.
 */
export function drawPart({ items = [], note = '', isWrong }: PartPicture, columns: number): Line {
  const noteLine = [span(isWrong && note ? `✗ ${note}` : note, isWrong ? 'bad' : 'dim')];
  const byPriority = items.toSorted((a, b) => getPriority(a) - getPriority(b));
  for (let hidden = Math.max(0, items.length - columns); ; hidden++) {
    const shown = new Set(byPriority.slice(hidden));
    const drawn = items.filter((item) => shown.has(item)).map(drawItem);
    const line = joinLines(
      [...drawn, hidden > 0 ? [span(t('… {count} more', { count: hidden }), 'dim')] : [], noteLine],
      2,
    );
    if (widthOf(line) <= columns || hidden >= items.length) return line;
  }
}

function getPriority({ state, mine }: ItemPicture): number {
  if (state === 'missing' || state === 'wrong') return 2;
  return state || mine ? 1 : 0;
}

function drawItem({ text, state, mine }: ItemPicture): Line {
  const [template, tone] = state ? itemStyles[state] : (['{item}', 'plain'] as const);
  return highlight([span(t(template, { item: text }), tone)], mine);
}

/** Draws each node's load, Pods and note in three columns. */
export function drawNodes(
  nodes: readonly NodePicture[],
  columns: number,
  isBrief: boolean,
): Line[] {
  const loads = nodes.map(drawLoad);
  const notes = nodes.map(drawNote);
  const loadColumns = maxWidth(loads) && maxWidth(loads) + 2;
  const noteColumns = maxWidth(notes) && maxWidth(notes) + noteGap;
  const podColumns = Math.max(minPodColumns, columns - loadColumns - noteColumns);
  const groups = nodes.map(({ pods }) => pods);
  const pods = drawPods(groups, podColumns, isBrief);
  const noteAt = Math.max(minPodColumns, maxWidth(pods)) + noteGap;
  return nodes.map((_, at) => [
    ...padLine(loads[at]!, loadColumns),
    ...(widthOf(notes[at]!) > 0 ? [...padLine(pods[at]!, noteAt), ...notes[at]!] : pods[at]!),
  ]);
}

/** Draws the Pods that have no node. */
export function drawWaiting(pods: readonly PodPicture[], columns: number, isBrief: boolean): Line {
  const [line = []] = drawPods([pods], columns, isBrief);
  if (!isBrief) return line;
  const noteAt = Math.max(minPodColumns, widthOf(line)) + noteGap;
  return [...padLine(line, noteAt), span(plural('{count} Pod', '{count} Pods', pods.length))];
}

/** Reports whether a node's usage exceeds its capacity. */
export function isOverloaded({ load }: NodePicture): boolean {
  return load !== undefined && load.used > load.capacity;
}

/**
 * Draws a usage bar, such as `██████░░░░ 3/5 CPUs`. The bar is full only if the node is, and an
 * overload extends past its end.
 */
function drawLoad(node: NodePicture): Line {
  if (!node.load) return [];
  const { used, capacity, unit } = node.load;
  const figures = `${used}/${capacity} ${unit}`;
  if (isOverloaded(node)) return [span(`${'█'.repeat(barColumns)}▶▶ ${figures}`, 'bad')];
  const filled = used > 0 ? Math.max(1, Math.floor((barColumns * used) / capacity)) : 0;
  return [
    span('█'.repeat(filled), 'good'),
    span('░'.repeat(barColumns - filled), 'dim'),
    span(` ${figures}`),
  ];
}

function drawNote(node: NodePicture): Line {
  const problems = [!node.isReady && t('not ready'), isOverloaded(node) && t('overloaded')];
  const text = joinClauses([...problems, node.note]);
  return [span(text, node.isWrong || problems.some(Boolean) ? 'bad' : 'plain')];
}

/** Returns the display name of a call's sender or receiver. */
export function formatCallEnd(name: string): string {
  return name === 'you' ? t('you') : name;
}
