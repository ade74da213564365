// An independent model of packing. It counts individual Pods, whereas the reference solution
// compares whole slices.

import type { PackingCase } from './packing-cases.ts';

/** Predicts the size of each created or updated slice, and the number of deleted slices. */
export function predictSizes({ max, slices, now }: PackingCase) {
  const kept = slices.map((listed) =>
    [...listed].filter((letter) => now.toLowerCase().includes(letter)),
  );
  const sizes = kept.map((listed) => listed.length);
  const written = slices.map((listed, i) => {
    const hasChanged = kept[i]!.some((letter) => !now.includes(letter));
    return hasChanged || sizes[i]! < listed.length;
  });
  let remaining = now.length - kept.flat().length;
  const fullestFirst = sizes
    .map((size, i) => ({ size, i }))
    .filter(({ size }) => size > 0)
    .sort((a, b) => b.size - a.size);
  for (const { i } of fullestFirst)
    for (; written[i] && remaining > 0 && sizes[i]! < max; remaining--) sizes[i]! += 1;
  const created: number[] = [];
  for (; remaining >= max; remaining -= max) created.push(max);
  const untouchedWithRoom = fullestFirst.find(
    ({ i }) => !written[i] && sizes[i]! + remaining <= max,
  );
  if (remaining > 0 && untouchedWithRoom) {
    sizes[untouchedWithRoom.i]! += remaining;
    written[untouchedWithRoom.i] = true;
  } else if (remaining > 0) created.push(remaining);
  const sort = (list: number[]) => list.sort((a, b) => a - b);
  return {
    create: sort(created),
    update: sort(sizes.filter((size, i) => written[i] && size > 0)),
    deleted: sizes.filter((size) => size === 0).length,
  };
}
