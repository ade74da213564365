import { posix } from 'node:path';
import { type Random, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { mergeLayers } from '#reference/kubelet/image-store';
import type { LayerEntry } from './extract-layer.ts';
import { type PlacedEntry, selectEntries } from './merge-layers.ts';

const file = (path: string): LayerEntry => ({ path, type: 'file', file: '0' });

/** Creates a layer with many paths, of which the other layers share, hide or replace some. */
function createLayer(random: Random) {
  const entries = new Map<string, LayerEntry>();
  const pick = <T>(names: T[]) => names[random.intn(names.length)]!;
  for (let count = 0; count < 400; count++) {
    const depth = pick([1, 2, 2, 2, 3, 3, 3, 3]);
    const folders = Array.from({ length: depth }, () => pick(['a', 'a-b', 'a.c', 'b', 'c', 'd']));
    const name = pick(['a', 'b', '.wh.a', '.wh.x', '.wh..wh..opq', ...'xyzxyzxyzuvwuvw']);
    const parents = folders.map((_, index) => `/${folders.slice(0, index + 1).join('/')}`);
    const path = posix.join(parents.at(-1)!, name);
    if (entries.has(path) || parents.some((each) => entries.get(each)?.type === 'file')) continue;
    for (const parent of parents) entries.set(parent, { path: parent, type: 'directory' });
    entries.set(path, file(path));
  }
  return [...entries.values()];
}

it.each([1, 2, 3])('keeps the same files in batches as one merge would (seed %d)', async (seed) => {
  const random = seededRandom(seed);
  const layers = [createLayer(random), createLayer(random), createLayer(random)];
  const sizes: number[] = [];
  const kept = await selectEntries(layers, async (batch) => {
    sizes.push(batch.flatMap(Object.keys).length);
    return mergeLayers(batch);
  });
  const toFiles = (placed: PlacedEntry[]) =>
    Object.fromEntries(
      placed
        .filter(({ entry }) => entry.type === 'file')
        .map(({ layer, entry }) => [entry.path, `${layer}`]),
    );
  const whole = layers.map((entries, layer) => toFiles(entries.map((entry) => ({ layer, entry }))));
  expect(toFiles(kept)).toEqual(mergeLayers(whole));
  expect(new Set(kept).size).toBe(kept.length);
  expect(sizes.length).toBeGreaterThan(3);
  expect(sizes.length).toBeLessThan(10);
  expect(Math.max(...sizes)).toBeLessThan(400);
});

it('applies a whiteout, however many other paths there are', async () => {
  const others = Array.from({ length: 400 }, (_, index) => file(`/file-${index}`));
  const layers = [[...others, file('/secret')], [file('/.wh.secret')]];
  const kept = await selectEntries(layers, async (batch) => mergeLayers(batch));
  expect(new Set(kept.map(({ entry }) => entry))).toEqual(new Set(others));
});

it.each([
  [{ '/etc/cron.d/x': 'layer 1' }, '"/etc/cron.d/x" with contents that no layer has'],
  [{ '/a': 'layer 2' }, '"/a" with contents that no layer has'],
  [{ '/a': ['layer 1'] }, '"/a" with contents that no layer has'],
  ['files', 'returned "files" instead of files'],
  [null, 'returned null instead of files'],
])('rejects the result %j', async (result, message) => {
  await expect(selectEntries([[file('/a')], []], async () => result)).rejects.toThrow(message);
});
