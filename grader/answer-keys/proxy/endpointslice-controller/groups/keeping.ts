import { describe, expect, it } from 'vitest';
import { packSlices } from '#exercise/proxy/endpointslice-controller';
import { copyBack } from '#suite';
import { empty, endpoints, podsOf, reverseFields, thin, thinSlice, told } from '../objects.ts';
import { pack } from '../pack.ts';

/** Existing Pods. */
export function testKeeping(): void {
  describe('Existing Pods', () => {
    it('removes a deleted Pod from its slice and writes no other slice', () => {
      const changes = pack([thinSlice('s', 'abc'), thinSlice('t', 'd')], 'acd');
      expect(told(changes), 'Rule 6: b is gone').toEqual(['update s with a, c']);
    });

    it("updates a changed Pod in the slice it's already in", () => {
      const changes = pack([thinSlice('s', 'ab'), thinSlice('t', 'c')], 'aBc');
      expect(told(changes), 'Rule 5: b is no longer ready').toEqual([
        'update s with a, b (not ready)',
      ]);
    });

    it('handles every slice, whatever happened to the earlier ones', () => {
      const slices = [
        thinSlice('s', 'a'),
        thinSlice('t', 'bc'),
        thinSlice('u', 'd'),
        thinSlice('v', 'E'),
        thinSlice('w', 'f'),
      ];
      expect(told(pack(slices, 'Bde')), 'Rules 5 to 7').toEqual([
        'delete s',
        'delete w',
        'update t with b (not ready)',
        'update v with e',
      ]);
      expect(told(pack(slices.slice(0, 2), '')), 'Rule 6: all Pods are gone').toEqual([
        'delete s',
        'delete t',
      ]);
    });

    it("doesn't write a slice that is already correct", () => {
      const changes = pack([thinSlice('s', 'ab'), thinSlice('t', 'cD')], 'cDab');
      expect(told(changes), 'Rule 7: the same Pods, in a different order').toEqual([]);
      const stored = pack([reverseFields(thinSlice('s', 'ab'))], 'ab');
      expect(told(stored), 'Rule 7: s has its fields in a different order').toEqual([]);
    });

    it('keeps the Pods of a slice in order', () => {
      const { update } = pack([thinSlice('s', 'abc')], 'cbA');
      const received = update.map((slice) => slice.endpoints);
      expect(received, 'Rule 5: a, b, c, as in the slice').toEqual([endpoints('Abc')]);
    });

    it('identifies a Pod by name, even if its address has changed', () => {
      const moved = { ...thin('a'), addresses: ['10.1.0.9'], targetRef: { name: 'a', uid: 'new' } };
      const { update, create } = pack([thinSlice('s', 'a')], [moved]);
      expect(create, 'Rule 5: Pod a stays in its slice').toEqual([]);
      const received = update.map((slice) => slice.endpoints);
      expect(received, 'Rule 5: Pod a must have its new address').toEqual([[moved]]);
    });

    it("writes a new Pod that reuses an old one's name, even at the same address", () => {
      const born = (uid: string) => ({ ...thin('a'), targetRef: { name: 'a', uid } });
      const { update } = pack([thinSlice('s', [born('old')])], [born('new')]);
      const received = update.map((slice) => slice.endpoints);
      expect(received, 'Rules 5 and 7: Pod a has a new uid').toEqual([[born('new')]]);
    });

    it('handles a Pod named after a built-in property, such as toString', () => {
      const pods = ['constructor', '__proto__'].map((name) => thin(name));
      const existing = [thinSlice('s', pods), thinSlice('t', [thin('toString'), thin('b')])];
      const { update, ...others } = pack(existing, [...pods, thin('b')]);
      expect(others, 'Rules 5 to 7').toEqual({ create: [], delete: [] });
      expect(
        update.map((each) => podsOf(each)),
        'Rule 6: the Pod toString is gone',
      ).toEqual(['b']);
    });

    it("removes an address that doesn't belong to a Pod", () => {
      const existing = [thinSlice('s', [...endpoints('a'), { addresses: ['10.9.9.9'] }])];
      expect(told(pack(existing, 'a')), 'Rule 6: the address has no targetRef').toEqual([
        'update s with a',
      ]);
    });

    it('deletes a slice that has no Pods left', () => {
      const changes = pack([thinSlice('s', 'ab'), thinSlice('t', 'c')], 'c');
      expect(changes, 'Rule 6: a and b are gone').toEqual({
        create: [],
        update: [],
        delete: [thinSlice('s', 'ab')],
      });
      const before = [thinSlice('s', ''), thinSlice('t', 'c')];
      expect(told(pack(before, 'c')), 'Rule 6: s was already empty').toEqual(['delete s']);
    });

    it('tells apart Pods whose names share a prefix or suffix', () => {
      const [one, ten, mine] = ['web-1', 'web-10', 'my-web-1'].map((name) => thin(name));
      const existing = [one, ten, mine].map((each, i) => thinSlice(`s${i}`, [each!]));
      for (const [i, gone] of ['web-1', 'web-10', 'my-web-1'].entries()) {
        const left = [one!, ten!, mine!].filter(({ targetRef }) => targetRef?.name !== gone);
        expect(told(pack(existing, left)), `Rule 6: ${gone} is gone`).toEqual([`delete s${i}`]);
      }
    });

    it('keeps a Pod that is listed twice in only one slice', () => {
      const { update } = pack([thinSlice('s', 'ab'), thinSlice('t', 'bc')], 'abc');
      expect(update.length, 'Rule 5: one slice loses b. The number of slices to update').toBe(1);
      expect(podsOf(update[0]!), 'Rule 5: only a or c is left').toMatch(/^[ac]$/);
    });

    it('updates a slice whose labels differ, keeping its name and resourceVersion', () => {
      const old = thinSlice('s', 'a', { of: 'web', team: 'a' });
      const { update } = pack([old, thinSlice('t', 'b')], 'ab');
      expect(update, 'Rule 7: empty has no team label').toEqual([thinSlice('s', 'a')]);
    });

    it("doesn't modify its arguments", () => {
      const given = [[thinSlice('s', 'ab'), thinSlice('t', 'cd')], endpoints('dAc'), empty, 4];
      const { args } = copyBack(packSlices, ...structuredClone(given));
      expect(args, 'Your code modified its arguments').toEqual(given);
    });
  });
}
