import type { KubernetesObject, Stored } from 'course/kit';
import { banner, Canvas, type Drawing, span, type Tone } from '#simulation';
import type { GraphObject } from './owner-graph.ts';

/** One row of the picture. */
export interface ObjectRow extends GraphObject {
  /** Undefined if the object is gone. */
  readonly object: Stored<KubernetesObject> | undefined;
}

const columns = [15, 28, 50];
const header = ['object', 'kind', 'owners', 'state'].map((text) => span(text, 'dim'));

/** Draws all objects with their owners, followed by the garbage collector's queue. */
export function drawOwnerGraph(objects: readonly ObjectRow[], queued: readonly string[]): Drawing {
  const uids = new Set(objects.map(({ object }) => object?.metadata.uid));
  const rows = objects.map(({ name, kind, object }) => [
    span(name, object ? 'strong' : 'dim'),
    span(kind, object ? 'plain' : 'dim'),
    formatOwners(object, uids),
    span(...formatState(object)),
  ]);
  const next = queued.join(', ') || 'nothing';

  const canvas = new Canvas();
  canvas.putRows([1, ...columns], 0, [header]);
  for (const [y, { depth }] of objects.entries())
    canvas.putRows([1 + 2 * depth, ...columns], 2 + y, [rows[y]!]);
  canvas.put(1, rows.length + 3, `next: ${next}`, 'accent');
  return {
    picture: canvas.lines(),
    panels: [
      { kind: 'table', widths: [4, 5, 5, 7], header, rows },
      banner('next', span(next, 'accent')),
    ],
  };
}

function formatOwners(
  object: Stored<KubernetesObject> | undefined,
  uids: ReadonlySet<unknown>,
): string {
  const references = object?.metadata.ownerReferences ?? [];
  return references.map(({ name, uid }) => (uids.has(uid) ? name : `${name} (gone)`)).join(', ');
}

function formatState(object: Stored<KubernetesObject> | undefined): [text: string, tone: Tone] {
  if (!object) return ['gone', 'dim'];
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (!deletionTimestamp) return ['there', 'good'];
  return finalizers.length > 0 ? [`held: ${finalizers.join(', ')}`, 'warn'] : ['stopping', 'warn'];
}
