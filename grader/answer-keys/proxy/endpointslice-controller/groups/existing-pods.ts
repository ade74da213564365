import { describe, expect, it } from 'vitest';
import { packSlices } from '#exercise/proxy/endpointslice-controller';
import { copyBack } from '#suite';
import {
  empty,
  endpoints,
  formatChanges,
  formatSlicePods,
  minimalEndpoint,
  minimalSlice,
  reverseFields,
} from '../objects.ts';
import { compared, pack } from '../pack.ts';

/**
 * Tests how `packSlices` treats Pods that are already in an EndpointSlice. Each letter is a Pod, in
 * uppercase if it isn't ready. `pack([minimalSlice('s', 'ab')], 'aB')` computes the writes when
 * slice `s` lists a and b, and b is no longer ready. `empty` is the template for a new slice.
 */
export function testExistingPods(): void {
  describe('Existing Pods', () => {
    it('removes a deleted Pod from its slice and writes no other slice', () => {
      const changes = pack([minimalSlice('s', 'abc'), minimalSlice('t', 'd')], 'acd');
      const noNewPods = 'Rule 5: Every Pod is already in a slice, so newPods is empty.';
      expect(
        changes.create.map((each) => formatSlicePods(each)),
        `${noNewPods} Compared: the Pods of each created slice`,
      ).toEqual([]);
      const updated = changes.update.map((each) => formatSlicePods(each));
      const rules = updated.includes('a, c') ? 'Rule 7:' : 'Rules 6 and 7:';
      const hasExtraPods = changes.update.some((each) => (each.endpoints?.length ?? 0) > 3);
      expect(
        formatChanges(changes),
        `${hasExtraPods ? noNewPods : rules} Pod b is no longer in endpoints, and nothing in slice t has changed. ${compared.writes}`,
      ).toEqual(['update s with a, c']);
    });

    it("updates a changed Pod in the slice it's already in", () => {
      const changes = pack([minimalSlice('s', 'ab'), minimalSlice('t', 'c')], 'aBc');
      expect(
        formatChanges(changes),
        `Rules 5 and 7: Slice s lists Pod b as ready, but its entry in endpoints is no longer ready. ${compared.writes}`,
      ).toEqual(['update s with a, b (not ready)']);
    });

    it("doesn't write a slice that is already correct", () => {
      const changes = pack([minimalSlice('s', 'ab'), minimalSlice('t', 'cD')], 'cDab');
      expect(
        formatChanges(changes),
        `Rules 5 and 7: No Pod has changed, but endpoints lists them in a different order. ${compared.writes}`,
      ).toEqual([]);
      const stored = pack([reverseFields(minimalSlice('s', 'ab'))], 'ab');
      expect(
        formatChanges(stored),
        `Rule 7: Nothing has changed, but slice s has its fields in a different order. ${compared.writes}`,
      ).toEqual([]);
    });

    it('keeps the Pods of a slice in order', () => {
      const { update } = pack([minimalSlice('s', 'abc')], 'cbA');
      const received = update.map((slice) => slice.endpoints);
      expect(
        received,
        `Rule 5: Slice s lists a, b, c, while endpoints has the order c, b, a. ${compared.updatedEndpoints}`,
      ).toEqual([endpoints('Abc')]);
    });

    it('identifies a Pod by name, even if its address has changed', () => {
      const moved = {
        ...minimalEndpoint('a'),
        addresses: ['10.1.0.9'],
        targetRef: { name: 'a', uid: 'new' },
      };
      const { update, create } = pack([minimalSlice('s', 'a')], [moved]);
      expect(
        create,
        'Rule 5: Pod a has a new address and uid, but the same name. Compared: the slices to create',
      ).toEqual([]);
      const received = update.map((slice) => slice.endpoints);
      expect(
        received,
        `Rule 5: Pod a has a new address and uid, but the same name. ${compared.updatedEndpoints}`,
      ).toEqual([[moved]]);
    });

    it("writes a new Pod that reuses an old one's name, even at the same address", () => {
      const withUid = (uid: string) => ({ ...minimalEndpoint('a'), targetRef: { name: 'a', uid } });
      const { update } = pack([minimalSlice('s', [withUid('old')])], [withUid('new')]);
      const received = update.map((slice) => slice.endpoints);
      expect(
        received,
        `Rules 5 and 7: Only the uid of Pod a has changed. ${compared.updatedEndpoints}`,
      ).toEqual([[withUid('new')]]);
    });

    it('handles a Pod named after a built-in property, such as toString', () => {
      const pods = ['constructor', '__proto__'].map((name) => minimalEndpoint(name));
      const existing = [
        minimalSlice('s', pods),
        minimalSlice('t', [minimalEndpoint('toString'), minimalEndpoint('b')]),
      ];
      const { update, ...others } = pack(existing, [...pods, minimalEndpoint('b')]);
      expect(
        others,
        'Rules 5 and 6: Only the Pod toString is gone, and no Pod is new. Compared: the slices to create and delete',
      ).toEqual({ create: [], delete: [] });
      expect(
        update.map((each) => formatSlicePods(each)),
        `Rule 6: Only the Pod toString is gone. ${compared.updatedPods}`,
      ).toEqual(['b']);
    });

    it("removes an address that doesn't belong to a Pod", () => {
      const existing = [minimalSlice('s', [...endpoints('a'), { addresses: ['10.9.9.9'] }])];
      expect(
        formatChanges(pack(existing, 'a')),
        `Rule 6: Slice s has an entry without a targetRef, which isn't in endpoints. ${compared.writes}`,
      ).toEqual(['update s with a']);
    });

    it('deletes a slice that has no Pods left', () => {
      const changes = pack([minimalSlice('s', 'ab'), minimalSlice('t', 'c')], 'c');
      expect(
        formatChanges(changes),
        `Rule 6: Both Pods of slice s are gone. ${compared.writes}`,
      ).toEqual(['delete s']);
      expect(
        changes,
        'Rule 6: Both Pods of slice s are gone, so it goes into delete as it was. Compared: the result of packSlices',
      ).toEqual({
        create: [],
        update: [],
        delete: [minimalSlice('s', 'ab')],
      });
      const before = [minimalSlice('s', ''), minimalSlice('t', 'c')];
      expect(
        formatChanges(pack(before, 'c')),
        `Rule 6: Slice s was already empty. ${compared.writes}`,
      ).toEqual(['delete s']);
    });

    it('tells apart Pods whose names share a prefix or suffix', () => {
      const [one, ten, prefixed] = ['web-1', 'web-10', 'my-web-1'].map((name) =>
        minimalEndpoint(name),
      );
      const existing = [one, ten, prefixed].map((each, i) => minimalSlice(`s${i}`, [each!]));
      for (const [i, deletedName] of ['web-1', 'web-10', 'my-web-1'].entries()) {
        const remaining = [one!, ten!, prefixed!].filter(
          ({ targetRef }) => targetRef?.name !== deletedName,
        );
        expect(
          formatChanges(pack(existing, remaining)),
          `Rule 6: Only the Pod ${deletedName} is gone. ${compared.writes}`,
        ).toEqual([`delete s${i}`]);
      }
    });

    it('keeps a Pod that is listed twice in only one slice', () => {
      const { update } = pack([minimalSlice('s', 'ab'), minimalSlice('t', 'bc')], 'abc');
      expect(
        update.length,
        'Rule 5: Both slices list Pod b, so one of them loses it. Compared: the number of slices to update',
      ).toBe(1);
      expect(
        formatSlicePods(update[0]!),
        'Rule 5: The slice that loses b is left with only a or only c. Compared: the Pods of the updated slice',
      ).toMatch(/^[ac]$/);
    });

    it('updates a slice whose labels differ, keeping its name and resourceVersion', () => {
      const old = minimalSlice('s', 'a', { of: 'web', team: 'a' });
      const { update } = pack([old, minimalSlice('t', 'b')], 'ab');
      const note =
        'Rule 7: Slice `s` has the labels of=web and team=a, but `empty` has only of=web';
      if (Array.isArray(update))
        expect(
          update.map((slice) => ({ name: slice?.metadata?.name, labels: slice?.metadata?.labels })),
          `${note}. Compared: the name and labels of each slice to update`,
        ).toEqual([{ name: 's', labels: { of: 'web' } }]);
      expect(update, `${note}. Compared: the slices to update`).toEqual([minimalSlice('s', 'a')]);
    });

    it('handles every slice, whatever happened to the earlier ones', () => {
      const slices = [
        minimalSlice('s', 'a'),
        minimalSlice('t', 'bc'),
        minimalSlice('u', 'd'),
        minimalSlice('v', 'E'),
        minimalSlice('w', 'f'),
      ];
      expect(
        formatChanges(pack(slices, 'Bde')),
        `Rules 5 to 7: Pods a, c and f are gone, and b and e have changed. ${compared.writes}`,
      ).toEqual(['delete s', 'delete w', 'update t with b (not ready)', 'update v with e']);
      expect(
        formatChanges(pack(slices.slice(0, 2), '')),
        `Rule 6: All Pods are gone. ${compared.writes}`,
      ).toEqual(['delete s', 'delete t']);
    });

    it("doesn't modify its arguments", () => {
      const input = [
        [minimalSlice('s', 'ab'), minimalSlice('t', 'cd')],
        endpoints('dAc'),
        empty,
        4,
      ];
      const { args } = copyBack(packSlices, ...structuredClone(input));
      expect(
        args,
        'The arguments must not be modified. Compared: [existing, endpoints, empty, max] after the call',
      ).toEqual(input);
    });
  });
}
