import type { KubernetesObject, Stored } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';
import type { GraphObject } from './owner-graph.ts';

/** One row of the picture. */
export interface ObjectRow extends GraphObject {
  /** Undefined if the object is gone. */
  readonly object: Stored<KubernetesObject> | undefined;
}

const columns = { kind: 15, owners: 28, state: 50 };

/** Draws all objects with their owners, followed by the garbage collector's queue. */
export function drawOwnerGraph(rows: readonly ObjectRow[], queued: readonly string[]): Line[] {
  const canvas = new Canvas();
  canvas.put(1, 0, 'object', 'dim');
  for (const [name, column] of Object.entries(columns)) canvas.put(column, 0, name, 'dim');
  const uids = new Set(rows.map(({ object }) => object?.metadata.uid));
  for (const [index, { name, kind, depth, object }] of rows.entries()) {
    const row = index + 2;
    canvas.put(1 + 2 * depth, row, name, object ? 'strong' : 'dim');
    canvas.put(columns.kind, row, kind, object ? 'plain' : 'dim');
    canvas.put(columns.owners, row, formatOwners(object, uids));
    canvas.put(columns.state, row, ...formatState(object));
  }
  canvas.put(1, rows.length + 3, `next: ${queued.join(', ') || 'nothing'}`, 'accent');
  return canvas.lines();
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
