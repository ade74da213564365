// Lets the `mergeLayers` exercise decide which entries of an image's layers a container sees.
import { posix } from 'node:path';
import type { ImageFiles } from 'course/kit';
import type { LayerEntry } from './extract-layer.ts';

/** Calls the exercise's function. Its result isn't trusted. */
export type MergeLayers = (layers: ImageFiles[]) => Promise<unknown>;

/** An entry, and the position of its layer. */
export interface PlacedEntry {
  readonly layer: number;
  readonly entry: LayerEntry;
}

/**
 * Most solutions compare every entry with every other, which for a whole image would take long
 * enough to count as an infinite loop. A path's fate depends only on what the layers say about it
 * and its parents, so the paths can be merged in batches of about this many entries.
 */
const batchSize = 300;
/** A round trip to the exercise costs more than a batch, so several batches share one. */
const batchesAtOnce = 16;
const opaqueWhiteout = '/.wh..wh..opq';

/** Returns the entries that `merge` keeps. Throws if it returns anything that it wasn't given. */
export async function selectEntries(
  layers: readonly (readonly LayerEntry[])[],
  merge: MergeLayers,
): Promise<PlacedEntry[]> {
  const placed = layers.flatMap((entries, layer) => entries.map((entry) => ({ layer, entry })));
  const byPath = Map.groupBy(placed, ({ entry }) => getAffectedPath(entry));
  const select = async (paths: ReadonlySet<string>) => {
    const offered = [...withParents(paths)].flatMap((path) => byPath.get(path) ?? []);
    const chosen = await mergeBatch(offered, layers.length, merge);
    return chosen.filter(({ entry }) => paths.has(getAffectedPath(entry)));
  };
  const batches = [...splitIntoBatches(byPath)];
  const kept: PlacedEntry[][] = [];
  while (batches.length > 0)
    kept.push(...(await Promise.all(batches.splice(0, batchesAtOnce).map(select))));
  return kept.flat();
}

/** A whiteout is about the path that it hides, and an opaque one is about its directory. */
function getAffectedPath({ path }: LayerEntry): string {
  if (path.endsWith(opaqueWhiteout)) return posix.dirname(path);
  return path.replace(/\/\.wh\.([^/]+)$/, '/$1');
}

function* splitIntoBatches(byPath: ReadonlyMap<string, readonly unknown[]>): Iterable<Set<string>> {
  let paths = new Set<string>();
  let size = 0;
  // Neighbors share their parents.
  for (const path of [...byPath.keys()].sort()) {
    paths.add(path);
    size += byPath.get(path)!.length;
    if (size < batchSize) continue;
    yield paths;
    paths = new Set();
    size = 0;
  }
  if (size > 0) yield paths;
}

function withParents(paths: ReadonlySet<string>): Set<string> {
  const all = new Set(paths);
  for (const path of all) all.add(posix.dirname(path));
  return all;
}

/** The exercise sees `layer 2` as a file's contents, so it can only choose among the layers. */
async function mergeBatch(
  offered: readonly PlacedEntry[],
  layerCount: number,
  merge: MergeLayers,
): Promise<PlacedEntry[]> {
  const labels = Array.from({ length: layerCount }, (_, layer) => `layer ${layer + 1}`);
  // V8 adds many different keys much faster to an object without a prototype.
  const layers = labels.map((): Record<string, string> => Object.create(null));
  const choices = Map.groupBy(offered, getOfferedPath);
  for (const placed of offered)
    layers[placed.layer]![getOfferedPath(placed)] = labels[placed.layer]!;
  const merged = await merge(layers);
  if (typeof merged !== 'object' || merged === null)
    throw new Error(`mergeLayers returned ${JSON.stringify(merged)} instead of files`);
  return Object.entries(merged).map(([path, contents]) => {
    const chosen = choices.get(path)?.find(({ layer }) => labels[layer] === contents);
    if (chosen) return chosen;
    const name = JSON.stringify(path.slice(0, 200));
    throw new Error(`mergeLayers returned ${name} with contents that no layer has at that path`);
  });
}

/** The exercise has no entries for directories, so a file named `.` stands for each. */
function getOfferedPath({ entry }: PlacedEntry): string {
  return entry.type === 'directory' ? `${entry.path}/.` : entry.path;
}
