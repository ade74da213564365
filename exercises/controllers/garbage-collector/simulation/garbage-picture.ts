import type { KubernetesObject, Stored } from 'course/kit';
import {
  banner,
  Canvas,
  type Drawing,
  joinItems,
  type Span,
  span,
  type TreeCard,
  t,
} from '#simulation';
import type { GraphObject } from './owner-graph.ts';

/** An object of the graph, as it is now. */
export interface ObjectState extends GraphObject {
  /** Undefined if the object is gone. */
  readonly object: Stored<KubernetesObject> | undefined;
  /** Whether it replaces a deleted object of the same name. */
  readonly isRecreated: boolean;
}

// The size of a tree's column and row in the terminal.
const columnWidth = 12;
const rowHeight = 4;

/** Draws each owner above its dependents, followed by the collector's queue and the deletion. */
export function drawOwnerGraph(
  objects: readonly ObjectState[],
  queued: readonly string[],
  lastDeletion: string,
): Drawing {
  const uids = new Set(objects.map(({ object }) => object?.metadata.uid));
  const cards = objects.map((each) => toCard(each, uids));
  const queueName = t("garbage::collector's queue");
  const queue = span(joinItems(queued) || t('garbage::empty'), 'accent');
  const deletionName = t('deletion policy');
  const deletion = span(lastDeletion || '–');
  const legend = [t('│ owns the object below'), t('┆ reference to a deleted owner')];

  const canvas = new Canvas();
  for (const card of cards) drawCard(canvas, card, cards);
  canvas.putRows(
    [1],
    3 * rowHeight,
    [[[span(queueName, 'dim'), queue]], [[span(deletionName, 'dim'), deletion]]],
    2,
  );
  return {
    picture: canvas.lines(),
    panels: [
      { kind: 'tree', cards, legend },
      banner(queueName, queue),
      banner(deletionName, deletion),
    ],
  };
}

function toCard(each: ObjectState, uids: ReadonlySet<unknown>): TreeCard {
  const {
    name,
    kind,
    at: [column, row],
    object,
  } = each;
  const { ownerReferences = [], finalizers = [] } = object?.metadata ?? {};
  const state = formatState(each);
  return {
    name,
    facts: [span(kind, 'dim'), state, span(joinItems(finalizers), 'warn')],
    tone: state.tone,
    column,
    row,
    parents: ownerReferences.map(({ name, uid }) => ({ name, isBroken: !uids.has(uid) })),
  };
}

function formatState({ object, isRecreated }: ObjectState): Span {
  if (!object) return span(t('garbage::✗ gone'), 'dim');
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (!deletionTimestamp)
    return span(isRecreated ? t('garbage::● new, another uid') : t('garbage::● exists'), 'good');
  return span(
    finalizers.length > 0 ? t('garbage::◐ deletion on hold') : t('garbage::◐ stopping'),
    'warn',
  );
}

/** Draws a box with its name and finalizers in the border, and an arrow from each of its owners. */
function drawCard(canvas: Canvas, card: TreeCard, cards: readonly TreeCard[]): void {
  const [kind, state, finalizers] = card.facts as [Span, Span, Span];
  const x = 1 + card.column * columnWidth;
  const y = card.row * rowHeight;
  const isGone = card.tone === 'dim';
  canvas.frame([x, y], [2 * columnWidth - 1, 3], isGone ? '╭╮╰╯╌┆' : '╭╮╰╯─│', card.tone);
  canvas.put(x + 1, y, ` ${kind.text} ${card.name} `, isGone ? 'dim' : 'strong');
  canvas.put(x + 2, y + 1, state.text, state.tone);
  canvas.put(x + 2, y + 2, finalizers.text, finalizers.tone);
  for (const { name, isBroken } of card.parents) {
    const isOnLeft = cards.some((owner) => owner.name === name && owner.column < card.column);
    const label = isBroken ? t('garbage::┆ was owner') : t('garbage::▼ owns');
    canvas.put(x + (isOnLeft ? 2 : columnWidth + 2), y - 1, label, isBroken ? 'bad' : 'plain');
  }
}
