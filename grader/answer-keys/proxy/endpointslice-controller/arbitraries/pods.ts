import type { EndpointSlice, Stored } from 'course/kit';
import fc from 'fast-check';
import type { Changes } from '#exercise/proxy/endpointslice-controller';
import { endpoints, listPods, podsOf, slice, thinSlice } from '../objects.ts';

const letters = [...'abcdefghijklmnop'];

/** Slices as letters, the Pods that there are now, and how many a slice can have. A capital letter is a Pod that is not ready. */
export interface AnyPods {
  readonly max: number;
  readonly slices: readonly string[];
  readonly now: string;
}

/** Each Pod: in which slice it is (or in none), and whether it is gone, has changed, or is as before. */
export const anyPods: fc.Arbitrary<AnyPods> = fc
  .record({
    max: fc.integer({ min: 1, max: 5 }),
    fates: fc.array(
      fc.tuple(fc.integer({ min: 0, max: 5 }), fc.constantFrom('gone', 'same', 'same', 'changed')),
      { maxLength: letters.length, size: 'max' },
    ),
  })
  .map(({ max, fates }) => {
    const slices = ['', '', '', ''];
    let now = '';
    for (const [i, [at, fate]] of fates.entries()) {
      const letter = letters[i]!;
      if (at < slices.length && slices[at]!.length < max) slices[at] += letter;
      if (fate !== 'gone') now += fate === 'changed' ? letter.toUpperCase() : letter;
    }
    return { max, slices: slices.filter((listed) => listed !== ''), now };
  });

/** `Slices: [a, b], [c]. Current Pods: a, c (not ready). At most 3 per slice.` */
export function describePods({ max, slices, now }: AnyPods): string {
  const listed = slices.map((each) => `[${listPods(endpoints(each))}]`).join(', ');
  return `Slices: ${listed || 'none'}. Current Pods: ${listPods(endpoints(now))}. At most ${max} per slice.`;
}

/** Its slices, called `s0`, `s1` and so on. */
export function existing({ slices }: AnyPods, make = thinSlice): Stored<EndpointSlice>[] {
  return slices.map((listed, i) => make(`s${i}`, listed));
}

/** How many Pods each slice to write has, and how many slices are deleted. */
export function countChanges({ create, update, delete: deleted }: Changes) {
  const sizes = (slices: readonly EndpointSlice[]) =>
    slices.map(({ endpoints }) => endpoints.length).sort((a, b) => a - b);
  return { create: sizes(create), update: sizes(update), deleted: deleted.length };
}

/** The slices that there are once the changes are written. */
export function applyChanges(
  before: readonly Stored<EndpointSlice>[],
  changes: Changes,
): Stored<EndpointSlice>[] {
  const written = new Map(changes.update.map((each) => [each.metadata.name, each]));
  const deleted = new Set(changes.delete.map(({ metadata }) => metadata.name));
  const created = changes.create.map((each, i) => ({
    ...slice(`new${i}`, each.endpoints),
    ...(each.ports && { ports: each.ports }),
  }));
  const kept = before.filter(({ metadata }) => !deleted.has(metadata.name));
  return [...kept.map((each) => written.get(each.metadata.name) ?? each), ...created];
}

/** All Pods that are then listed. */
export function listAfterwards(before: readonly Stored<EndpointSlice>[], changes: Changes): string {
  return podsOf(...applyChanges(before, changes));
}
