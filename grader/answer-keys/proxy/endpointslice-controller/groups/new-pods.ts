import fc from 'fast-check';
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
import { describePackCall, pack } from '../pack.ts';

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
        'Rule 10',
      ).toEqual(['a, b']);
      expect(
        { ...create[0], endpoints: [] },
        'Rule 10: apart from its Pods, the new slice must match empty',
      ).toEqual(empty);
    });

    it('fills each new slice as far as possible', () => {
      const { create } = pack([], 'abcdefghij');
      const sizes = create.map((slice) => slice.endpoints.length).sort();
      expect(sizes, 'Rule 10: 10 Pods, at most 4 per slice').toEqual([2, 4, 4]);
      const many = pack([], 'abcdefghijklmnopqrstuvwxyz', 2);
      expect(many.create.length, 'Rule 10: 26 Pods, at most 2 per slice').toBe(13);
    });

    it('adds new Pods to a slice that has to be written anyway', () => {
      const changes = pack([minimalSlice('s', 'ab'), minimalSlice('t', 'cde')], 'acdef');
      expect(formatChanges(changes), 'Rule 8: s loses b, so adding f costs no extra write').toEqual(
        ['update s with a, f'],
      );
    });

    it('fills the fullest of the updated slices first', () => {
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cdef')];
      expect(formatChanges(pack(slices, 'Acdei')), 'Rule 8: t keeps 3 Pods, s keeps 1').toEqual([
        'update s with a (not ready)',
        'update t with c, d, e, i',
      ]);
      const sizes = pack(slices, 'Acdeij').update.map((slice) => slice.endpoints.length);
      expect(sizes.sort(), 'Rule 8: t has room for one Pod, and the other goes into s').toEqual([
        2, 4,
      ]);
    });

    it('counts unready and terminating Pods toward the limit', () => {
      const conditions = { ready: false, serving: true, terminating: true };
      const terminating = endpoints('cde').map((each) => ({ ...each, conditions }));
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cde')];
      const { update } = pack(slices, [...endpoints('a'), ...terminating, ...endpoints('fg')]);
      const sizes = update.map((slice) => `${slice.metadata.name}: ${slice.endpoints.length}`);
      const message =
        'Rule 8: c, d and e are being deleted, and f and g are new. The number of Pods in each slice';
      expect(sizes.sort(), message).toEqual(['s: 2', 't: 4']);
    });

    it("doesn't fill a slice that is being deleted", () => {
      const changes = pack([minimalSlice('s', 'a'), minimalSlice('t', 'bc')], 'bCd');
      expect(formatChanges(changes), 'Rule 8: only the slices in update are filled').toEqual([
        'delete s',
        'update t with b, c (not ready), d',
      ]);
    });

    it('places the remaining Pods elsewhere once the updated slices are full', () => {
      const slices = [minimalSlice('s', 'abc'), minimalSlice('t', 'de')];
      const sizes = (pods: string) => countChanges(pack(slices, pods));
      const message = 'Rules 8 to 10: s must be written anyway. The sizes of the slices to write';
      expect(sizes('Abcdef'), message).toEqual({ create: [], update: [4], deleted: 0 });
      expect(sizes('Abcdefgh'), message).toEqual({ create: [], update: [4, 4], deleted: 0 });
      expect(sizes('Abcdefghi'), message).toEqual({ create: [3], update: [4], deleted: 0 });
      expect(sizes('Abcdefghij'), message).toEqual({ create: [4], update: [4], deleted: 0 });
    });

    it("prefers an updated slice to a fuller untouched one, and writes it even if it's full", () => {
      const slices = [minimalSlice('s', 'a'), minimalSlice('t', 'bcd'), minimalSlice('u', 'efgh')];
      expect(formatChanges(pack(slices, 'AbcdEfghI')), 'Rule 8: s and u have changed').toEqual([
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
        expect(formatPodsAfter([], changes), 'Rule 10: the Pods listed in the new slices').toBe(
          formatEndpoints(endpoints(pods)),
        );
        expect(changes.create.length, 'Rule 10: the number of new slices').toBe(slices);
      }
    });

    it("doesn't add new Pods to a slice whose Pods are all gone", () => {
      expect(formatChanges(pack([minimalSlice('s', 'ab')], 'c')), 'Rules 6 and 10').toEqual([
        'create a slice with c',
        'delete s',
      ]);
    });

    it('puts the remaining Pods into the fullest untouched slice with room for them all', () => {
      const slices = [minimalSlice('s', 'a'), minimalSlice('t', 'bc'), minimalSlice('u', 'def')];
      expect(
        formatChanges(pack(slices, 'abcdefgh')),
        'Rule 9: g and h fit into either s or t',
      ).toEqual(['update t with b, c, g, h']);
      expect(formatChanges(pack(slices, 'abcdefg')), 'Rule 9: g fits into any slice').toEqual([
        'update u with d, e, f, g',
      ]);
    });

    it('creates one slice rather than updating two when no slice has room for all', () => {
      const changes = pack([minimalSlice('s', 'abc'), minimalSlice('t', 'def')], 'abcdefgh');
      expect(formatChanges(changes), 'Rule 10: s and t each have room for one Pod').toEqual([
        'create a slice with g, h',
      ]);
    });

    it('looks for an untouched slice with room again after creating each slice', () => {
      const { create, update } = pack(
        [minimalSlice('s', 'ab'), minimalSlice('t', 'c')],
        'abcdefghi',
      );
      const sizes = create.map((slice) => slice.endpoints.length);
      expect(sizes, 'Rule 10: 4 of the 6 new Pods fill a new slice').toEqual([4]);
      const names = update.map(({ metadata }) => metadata.name);
      expect(names, 'Rule 9: the other 2 fit into s').toEqual(['s']);
    });

    it('lets an overfull slice keep its Pods but adds no more', () => {
      const { create, update } = pack([minimalSlice('s', 'abcde')], 'Abcdef', 2);
      const received = [...create, ...update].map((each) => formatSlicePods(each)).sort();
      expect(received, 'Rules 5 and 8: 5 Pods, but the limit is now 2 per slice').toEqual([
        'a (not ready), b, c, d, e',
        'f',
      ]);
      const more = pack([minimalSlice('s', 'abcde')], 'Abcdefgh', 4);
      expect(
        more.update.map((each) => formatSlicePods(each)),
        'Rule 8: f, g and h do not fit',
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
      const message =
        'Rules 5 and 7: nothing has changed. The sizes of the slices that are written';
      expect(sizes, message).toEqual([]);
      const changed = [{ ...many[0]!, conditions: { ready: false } }, ...many.slice(1), template!];
      const after = pack([{ ...minimalSlice('s', ''), endpoints: many }], changed, 100);
      const [written] = after.update;
      expect(
        written?.endpoints.length,
        'Rules 5 and 8: one Pod has changed, and one is new. The number of Pods in the slice',
      ).toBe(150);
    });

    it('compares slice sizes as numbers, so that 10 is more than 2', () => {
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cdefghijkl')];
      expect(formatChanges(pack(slices, 'abcdefghijklm', 12)), 'Rule 9: m fits into both').toEqual([
        'update t with c, d, e, f, g, h, i, j, k, l, m',
      ]);
      const both = [
        'update s with a (not ready), b',
        'update t with c (not ready), d, e, f, g, h, i, j, k, l, m',
      ];
      const changes = pack(slices, 'AbCdefghijklm', 12);
      expect(formatChanges(changes), 'Rule 8: m fits into both, and both must be written').toEqual(
        both,
      );
    });

    it("doesn't modify its arguments", () => {
      const slices = [minimalSlice('s', 'ab'), minimalSlice('t', 'cd'), minimalSlice('u', 'efg')];
      const input = [slices, endpoints('Acdefghijkl'), empty, 4];
      const { args } = copyBack(packSlices, ...structuredClone(input));
      expect(args, 'Your code modified its arguments').toEqual(input);
    });

    it('keeps writes low and lists each Pod exactly once, for random Pods', () => {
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
          expect(countChanges(changes), 'Rules 5 to 10: the sizes of the slices to write').toEqual(
            predictSizes(testCase),
          );
          const listed = formatPodsAfter(existingSlices(testCase), changes);
          expect(listed, 'Rules 5 to 10: the Pods that end up listed').toBe(
            formatEndpoints(endpoints(testCase.now)),
          );
        }
      });
      fc.assert(property, { numRuns: 1 });
    });
  });
}
