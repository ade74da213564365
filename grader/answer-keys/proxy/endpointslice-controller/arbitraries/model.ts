// The model counts Pod by Pod, where the reference compares whole slices.

import type { AnyPods } from './pods.ts';

/** How many Pods each slice to write will have, and how many slices are deleted. */
export function predictSizes({ max, slices, now }: AnyPods) {
  const kept = slices.map((listed) =>
    [...listed].filter((letter) => now.toLowerCase().includes(letter)),
  );
  const sizes = kept.map((listed) => listed.length);
  const written = slices.map((listed, i) => {
    const hasChanged = kept[i]!.some((letter) => !now.includes(letter));
    return hasChanged || sizes[i]! < listed.length;
  });
  let left = now.length - kept.flat().length;
  const fullestFirst = sizes
    .map((size, i) => ({ size, i }))
    .filter(({ size }) => size > 0)
    .sort((a, b) => b.size - a.size);
  for (const { i } of fullestFirst)
    for (; written[i] && left > 0 && sizes[i]! < max; left--) sizes[i]! += 1;
  const created: number[] = [];
  for (; left >= max; left -= max) created.push(max);
  const host = fullestFirst.find(({ i }) => !written[i] && sizes[i]! + left <= max);
  if (left > 0 && host) {
    sizes[host.i]! += left;
    written[host.i] = true;
  } else if (left > 0) created.push(left);
  const sort = (list: number[]) => list.sort((a, b) => a - b);
  return {
    create: sort(created),
    update: sort(sizes.filter((size, i) => written[i] && size > 0)),
    deleted: sizes.filter((size) => size === 0).length,
  };
}
