import type { EndpointSlice, Stored } from 'course/kit';
import * as fc from 'fast-check';
import type { Changes } from '#exercise/proxy/endpointslice-controller';
import { endpoints, formatEndpoints, formatSlicePods, minimalSlice, slice } from '../objects.ts';

const letters = [...'abcdefghijklmnop'];

/**
 * A test case in which each Pod is a letter, uppercase if it isn't ready. `slices` has the Pods in
 * each existing slice, `now` the Pods that currently exist, and `max` is the maximum slice size.
 */
export interface PackingCase {
  readonly max: number;
  readonly slices: readonly string[];
  readonly now: string;
}

/**
 * Generates a case. Each Pod gets a slice index and a fate: deleted, unchanged or no longer ready.
 * There are four slices, so indexes 4 and 5 mean a Pod that isn't in any slice yet.
 */
export const anyPackingCase: fc.Arbitrary<PackingCase> = fc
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
    for (const [i, [sliceIndex, fate]] of fates.entries()) {
      const letter = letters[i]!;
      if (sliceIndex < slices.length && slices[sliceIndex]!.length < max)
        slices[sliceIndex] += letter;
      if (fate !== 'gone') now += fate === 'changed' ? letter.toUpperCase() : letter;
    }
    return { max, slices: slices.filter((listed) => listed !== ''), now };
  });

/** Describes a case: `Slices: [a, b], [c]. Current Pods: a, c (not ready). At most 3 per slice.` */
export function describePackingCase({ max, slices, now }: PackingCase): string {
  const listed = slices.map((each) => `[${formatEndpoints(endpoints(each))}]`).join(', ');
  return `Slices: ${listed || 'none'}. Current Pods: ${formatEndpoints(endpoints(now))}. At most ${max} per slice.`;
}

/** Creates a case's slices, named `s0`, `s1` and so on. */
export function existingSlices(
  { slices }: PackingCase,
  createSlice = minimalSlice,
): Stored<EndpointSlice>[] {
  return slices.map((listed, i) => createSlice(`s${i}`, listed));
}

/** Returns the size of each created or updated slice, and the number of deleted slices. */
export function countChanges({ create, update, delete: deleted }: Changes) {
  const sizes = (slices: readonly EndpointSlice[]) =>
    slices.map(({ endpoints }) => endpoints.length).sort((a, b) => a - b);
  return { create: sizes(create), update: sizes(update), deleted: deleted.length };
}

/** Returns the slices that exist after the changes are applied. */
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

/** Formats all Pods that are listed after the changes are applied. */
export function formatPodsAfter(
  before: readonly Stored<EndpointSlice>[],
  changes: Changes,
): string {
  return formatSlicePods(...applyChanges(before, changes));
}
