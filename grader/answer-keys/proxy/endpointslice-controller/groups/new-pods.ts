import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { packSlices } from '#exercise/proxy/endpointslice-controller';
import { attachCalls, copyBack } from '#suite';
import { predictSizes } from '../arbitraries/model.ts';
import {
  anyPackingCase,
  countChanges,
  existingSlices,
  formatPodsAfter,
} from '../arbitraries/packing-cases.ts';
import { callEach } from '../call-each.ts';
import {
  empty,
  endpoints,
  formatChanges,
  formatEndpoints,
  formatSlicePods,
  minimalSlice,
} from '../objects.ts';
import { compared, describePackCall, pack } from '../pack.ts';

/**
 * Tests where `packSlices` puts new Pods: first in EndpointSlices that must be written anyway, then
 * in the fullest untouched slice with room for them all, and otherwise in a new slice, made from
 * the template `empty`.
 *
 * Each letter is a Pod, in uppercase if it isn't ready. `pack` takes the existing slices, the
 * current Pods and the maximum per slice, which defaults to 4.
 */
export function testNewPods(): void {
  describe('New Pods', () => {
    it('creates a slice for new Pods when there is none', () => {
      const { create } = pack([], 'ab');
      expect(
        create.map((each) => formatSlicePods(each)),
        'Rule 10: There are no slices, so keepPods must return a and b in newPods, and placePods must create a slice for them. Compared: the Pods of each created slice',
      ).toEqual(['a, b']);
      expect(
        { ...create[0], endpoints: [] },
        'Rule 10: A new slice is made from empty. Compared: the created slice, without its Pods',
      ).toEqual(empty);
    });

    it('fills each new slice as far as possible', () => {
      const { create } = pack([], 'abcdefghij');
      const sizes = create.map((slice) => slice.endpoints.length).sort();
      expect(
        sizes.join(', '),
        `Rule 10: There are 10 new Pods, and max is 4. ${compared.createdSizes}`,
      ).toBe('2, 4, 4');
      const many = pack([], 'abcdefghijklmnopqrstuvwxyz', 2);
      expect(
        many.create.length,
        `Rule 10: There are 26 new Pods, and max is 2. ${compared.createdCount}`,
      ).toBe(13);
    });

    it('adds new Pods to a slice that has to be written anyway', () => {
      const changes = pack([minimalSlice('s', 'ab'), minimalSlice('t', 'cde')], 'acdef');
      expect(
        formatChanges(changes),
        `Rule 8: Slice s loses b, so adding the new Pod f to it costs no extra write. ${compared.writes}`,
      ).toEqual(['update s with a, f']);
    });

    it('fills the fullest of the updated slices first', () => {
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cdef')];
      expect(
        formatChanges(pack(slices, 'Acdei')),
        `Rule 8: Pod i is new. Both slices are in update: t keeps 3 Pods, and s keeps 1. ${compared.writes}`,
      ).toEqual(['update s with a (not ready)', 'update t with c, d, e, i']);
      const sizes = pack(slices, 'Acdeij').update.map((slice) => slice.endpoints.length);
      expect(
        sizes.sort().join(' and '),
        `Rule 8: Pods i and j are new, and max is 4. Slice t keeps 3 Pods, so it has room for only one. The other joins a in slice s. ${compared.updatedSizes}`,
      ).toBe('2 and 4');
    });

    it('counts unready and terminating Pods toward the limit', () => {
      const conditions = { ready: false, serving: true, terminating: true };
      const terminating = endpoints('cde').map((each) => ({ ...each, conditions }));
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cde')];
      const { update } = pack(slices, [...endpoints('a'), ...terminating, ...endpoints('fg')]);
      const sizes = update.map((slice) => `${slice.metadata.name}: ${slice.endpoints.length}`);
      expect(
        sizes.sort(),
        `Rule 8: Pods f and g are new, and max is 4. The 3 Pods of slice t are terminating, but still count. ${compared.updatedSizes}`,
      ).toEqual(['s: 2', 't: 4']);
    });

    it("doesn't fill a slice that is being deleted", () => {
      const changes = pack([minimalSlice('s', 'a'), minimalSlice('t', 'bc')], 'bCd');
      expect(
        formatChanges(changes),
        `Rule 8: Pod d is new. Slice s is in delete, and only t is in update. ${compared.writes}`,
      ).toEqual(['delete s', 'update t with b, c (not ready), d']);
    });

    it("prefers an updated slice to a fuller untouched one, and writes it even if it's full", () => {
      const slices = [minimalSlice('s', 'a'), minimalSlice('t', 'bcd'), minimalSlice('u', 'efgh')];
      expect(
        formatChanges(pack(slices, 'AbcdEfghI')),
        `Rule 8: Pod i is new. Slices s and u are in update, but u is full. ${compared.writes}`,
      ).toEqual([
        'update s with a (not ready), i (not ready)',
        'update u with e (not ready), f, g, h',
      ]);
    });

    it('never loses or duplicates a Pod, and never creates an empty slice', () => {
      for (const [pods, max, slices] of [
        ['abcdefgh', 4, 2],
        ['abc', 1, 3],
        ['abcde', 4, 2],
      ] as const) {
        const changes = pack([], pods, max);
        expect(
          formatPodsAfter([], changes),
          `Rule 10: All ${pods.length} Pods are new, and max is ${max}. Compared: the Pods in all created slices`,
        ).toBe(formatEndpoints(endpoints(pods)));
        expect(
          changes.create.length,
          `Rule 10: All ${pods.length} Pods are new, and max is ${max}. ${compared.createdCount}`,
        ).toBe(slices);
      }
    });

    it("doesn't add new Pods to a slice whose Pods are all gone", () => {
      expect(
        formatChanges(pack([minimalSlice('s', 'ab')], 'c')),
        `Rules 10 and 6: Pod c is new, and the only slice is in delete. ${compared.writes}`,
      ).toEqual(['create a slice with c', 'delete s']);
    });

    it('puts the remaining Pods into the fullest untouched slice with room for them all', () => {
      const slices = [minimalSlice('s', 'a'), minimalSlice('t', 'bc'), minimalSlice('u', 'def')];
      expect(
        formatChanges(pack(slices, 'abcdefgh')),
        `Rule 9: All three slices belong in untouched. max is 4, so the new Pods g and h fit into s (1 Pod) or t (2 Pods), and t is fuller. ${compared.writes}`,
      ).toEqual(['update t with b, c, g, h']);
      expect(
        formatChanges(pack(slices, 'abcdefg')),
        `Rule 9: The new Pod g fits into any slice, and u is the fullest. ${compared.writes}`,
      ).toEqual(['update u with d, e, f, g']);
    });

    it('creates one slice rather than updating two when no slice has room for all', () => {
      const changes = pack([minimalSlice('s', 'abc'), minimalSlice('t', 'def')], 'abcdefgh');
      expect(
        formatChanges(changes),
        `Rules 10 and 9: Pods g and h are new, but each untouched slice has room for only one. ${compared.writes}`,
      ).toEqual(['create a slice with g, h']);
    });

    it('looks for an untouched slice with room again after creating each slice', () => {
      const { create, update } = pack(
        [minimalSlice('s', 'ab'), minimalSlice('t', 'c')],
        'abcdefghi',
      );
      const sizes = create.map((slice) => slice.endpoints.length);
      expect(
        sizes,
        `Rule 10: Four of the 6 new Pods fill a new slice, and the other 2 fit into s. ${compared.createdSizes}`,
      ).toEqual([4]);
      const names = update.map(({ metadata }) => metadata.name);
      expect(
        names,
        'Rule 9: Two Pods are left after a new slice is filled, and s is the fullest slice with room. Compared: the names of the updated slices',
      ).toEqual(['s']);
    });

    it('places the remaining Pods elsewhere once the updated slices are full', () => {
      const slices = [minimalSlice('s', 'abc'), minimalSlice('t', 'de')];
      const sizes = (pods: string) => countChanges(pack(slices, pods));
      expect(
        sizes('Abcdef'),
        `Rule 8: Slice s is in update, and has room for the only new Pod. ${compared.sizes}`,
      ).toEqual({ create: [], update: [4], deleted: 0 });
      expect(
        sizes('Abcdefgh'),
        `Rules 8 and 9: One of the 3 new Pods fills slice s. The other 2 fit into the untouched t. ${compared.sizes}`,
      ).toEqual({ create: [], update: [4, 4], deleted: 0 });
      expect(
        sizes('Abcdefghi'),
        `Rules 8 and 10: One of the 4 new Pods fills slice s. The other 3 don't fit into the untouched t. ${compared.sizes}`,
      ).toEqual({ create: [3], update: [4], deleted: 0 });
      expect(
        sizes('Abcdefghij'),
        `Rules 8 and 10: One of the 5 new Pods fills slice s. The other 4 don't fit into the untouched t. ${compared.sizes}`,
      ).toEqual({ create: [4], update: [4], deleted: 0 });
    });

    it('lets an overfull slice keep its Pods but adds no more', () => {
      const { create, update } = pack([minimalSlice('s', 'abcde')], 'Abcdef', 2);
      const received = [...create, ...update].map((each) => formatSlicePods(each)).sort();
      expect(
        received,
        'Rule 8: Pod f is new. Slice s has 5 Pods, but max is now 2. Compared: the Pods of each written slice',
      ).toEqual(['a (not ready), b, c, d, e', 'f']);
      const more = pack([minimalSlice('s', 'abcde')], 'Abcdefgh', 4);
      expect(
        more.update.map((each) => formatSlicePods(each)),
        `Rule 8: Pods f, g and h are new. Slice s has 5 Pods, but max is 4. ${compared.updatedPods}`,
      ).toEqual(['a (not ready), b, c, d, e']);
    });

    it('handles an older slice with more than 100 Pods', () => {
      const [template] = endpoints('a');
      const many = Array.from({ length: 150 }, (_, i) => ({
        ...template!,
        targetRef: { ...template!.targetRef, name: `pod-${i}` },
      }));
      const { update } = pack([{ ...minimalSlice('s', ''), endpoints: many }], many, 100);
      const sizes = update.map((each) => each.endpoints.length);
      expect(
        sizes,
        `Rules 5 and 7: Slice s is over the limit, but none of its Pods has changed. ${compared.updatedSizes}`,
      ).toEqual([]);
      const changed = [{ ...many[0]!, conditions: { ready: false } }, ...many.slice(1), template!];
      const after = pack([{ ...minimalSlice('s', ''), endpoints: many }], changed, 100);
      const [written] = after.update;
      expect(
        written?.endpoints.length,
        'Rules 8 and 5: One of the 150 Pods has changed, another Pod is new, and max is 100. Compared: the number of Pods in the updated slice',
      ).toBe(150);
    });

    it('compares slice sizes as numbers, so that 10 is more than 2', () => {
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cdefghijkl')];
      expect(
        formatChanges(pack(slices, 'abcdefghijklm', 12)),
        `Rule 9: The new Pod m fits into both untouched slices, which have 2 and 10 Pods. ${compared.writes}`,
      ).toEqual(['update t with c, d, e, f, g, h, i, j, k, l, m']);
      const both = [
        'update s with a (not ready), b',
        'update t with c (not ready), d, e, f, g, h, i, j, k, l, m',
      ];
      const changes = pack(slices, 'AbCdefghijklm', 12);
      expect(
        formatChanges(changes),
        `Rule 8: The new Pod m fits into both slices in update, which have 2 and 10 Pods. ${compared.writes}`,
      ).toEqual(both);
    });

    it("doesn't modify its arguments", () => {
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cd'), minimalSlice('u', 'efg')];
      const input = [slices, endpoints('Acdefghijkl'), empty, 4];
      const { args } = copyBack(packSlices, ...structuredClone(input));
      expect(
        args,
        'The arguments must not be modified. Compared: [existing, endpoints, empty, max] after the call',
      ).toEqual(input);
    });

    it('keeps writes low and lists each Pod exactly once, for random Pods', async () => {
      const property = fc.property(casesOf(anyPackingCase, 60), (cases) => {
        const argLists = cases.map((testCase) => [
          existingSlices(testCase),
          endpoints(testCase.now),
          empty,
          testCase.max,
        ]);
        for (const [i, changes] of callEach(packSlices, argLists).entries()) {
          const testCase = cases[i]!;
          attachCalls(() => [
            describePackCall(existingSlices(testCase), endpoints(testCase.now), testCase.max),
          ]);
          expect(countChanges(changes), `Rules 8 to 10. ${compared.sizes}`).toEqual(
            predictSizes(testCase),
          );
          const listed = formatPodsAfter(existingSlices(testCase), changes);
          expect(
            listed,
            'Rules 8 to 10: Each Pod belongs in exactly one slice. Compared: the Pods in all slices after the writes',
          ).toBe(formatEndpoints(endpoints(testCase.now)));
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}
