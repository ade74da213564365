import { describe, expect, it } from 'vitest';
import { packSlices } from '#exercise/proxy/endpointslice-controller';
import { copyBack } from '#suite';
import { empty, endpoints, podsOf, reverseFields, thin, thinSlice, told } from '../objects.ts';
import { pack } from '../pack.ts';

/** Pods that stay. */
export function testKeeping(): void {
  describe('Existing Pods', () => {
    it('a Pod that is gone leaves its slice, and no other slice is written', () => {
      const changes = pack([thinSlice('s', 'abc'), thinSlice('t', 'd')], 'acd');
      expect(told(changes), 'Rule 6: b is gone').toEqual(['update s with a, c']);
    });

    it('a Pod that has changed is updated where it is', () => {
      const changes = pack([thinSlice('s', 'ab'), thinSlice('t', 'c')], 'aBc');
      expect(told(changes), 'Rule 5: b is not ready now').toEqual([
        'update s with a, b (not ready)',
      ]);
    });

    it('each slice is looked at, whatever has happened to those before it', () => {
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

    it('a slice that is right is not written', () => {
      const changes = pack([thinSlice('s', 'ab'), thinSlice('t', 'cD')], 'cDab');
      expect(told(changes), 'Rule 7: the same Pods, in another order').toEqual([]);
      const stored = pack([reverseFields(thinSlice('s', 'ab'))], 'ab');
      expect(told(stored), 'Rule 7: s has its fields in another order').toEqual([]);
    });

    it('each Pod keeps its place among the others', () => {
      const { update } = pack([thinSlice('s', 'abc')], 'cbA');
      const received = update.map((slice) => slice.endpoints);
      expect(received, 'Rule 5: a, b, c, as in the slice').toEqual([endpoints('Abc')]);
    });

    it('a Pod is known by its name, even if its address is another', () => {
      const moved = { ...thin('a'), addresses: ['10.1.0.9'], targetRef: { name: 'a', uid: 'new' } };
      const { update, create } = pack([thinSlice('s', 'a')], [moved]);
      expect(create, 'Rule 5: the Pod a stays in its slice').toEqual([]);
      const received = update.map((slice) => slice.endpoints);
      expect(received, 'Rule 5: with its new address').toEqual([[moved]]);
    });

    it('a new Pod with the name of an old one is written, even if it has the same address', () => {
      const born = (uid: string) => ({ ...thin('a'), targetRef: { name: 'a', uid } });
      const { update } = pack([thinSlice('s', [born('old')])], [born('new')]);
      const received = update.map((slice) => slice.endpoints);
      expect(received, 'Rules 5 and 7: the uid of the Pod a is new').toEqual([[born('new')]]);
    });

    it('a Pod can have a name that every object has', () => {
      const pods = ['constructor', '__proto__'].map((name) => thin(name));
      const existing = [thinSlice('s', pods), thinSlice('t', [thin('toString'), thin('b')])];
      const { update, ...others } = pack(existing, [...pods, thin('b')]);
      expect(others, 'Rules 5 to 7').toEqual({ create: [], delete: [] });
      expect(
        update.map((each) => podsOf(each)),
        'Rule 6: the Pod toString is gone',
      ).toEqual(['b']);
    });

    it('an address without a Pod leaves the slice', () => {
      const existing = [thinSlice('s', [...endpoints('a'), { addresses: ['10.9.9.9'] }])];
      expect(told(pack(existing, 'a')), 'Rule 6: it has no targetRef').toEqual(['update s with a']);
    });

    it('a slice in which no Pod is left is deleted', () => {
      const changes = pack([thinSlice('s', 'ab'), thinSlice('t', 'c')], 'c');
      expect(changes, 'Rule 6: a and b are gone').toEqual({
        create: [],
        update: [],
        delete: [thinSlice('s', 'ab')],
      });
      const before = [thinSlice('s', ''), thinSlice('t', 'c')];
      expect(told(pack(before, 'c')), 'Rule 6: s had no Pods before').toEqual(['delete s']);
    });

    it('Pods can have names that begin or end alike', () => {
      const [one, ten, mine] = ['web-1', 'web-10', 'my-web-1'].map((name) => thin(name));
      const existing = [one, ten, mine].map((each, i) => thinSlice(`s${i}`, [each!]));
      for (const [i, gone] of ['web-1', 'web-10', 'my-web-1'].entries()) {
        const left = [one!, ten!, mine!].filter(({ targetRef }) => targetRef?.name !== gone);
        expect(told(pack(existing, left)), `Rule 6: ${gone} is gone`).toEqual([`delete s${i}`]);
      }
    });

    it('a Pod in two slices stays in one of them', () => {
      const { update } = pack([thinSlice('s', 'ab'), thinSlice('t', 'bc')], 'abc');
      expect(update.length, 'Rule 5: one slice loses b. The number of slices to update').toBe(1);
      expect(podsOf(update[0]!), 'Rule 5: a or c is left').toMatch(/^[ac]$/);
    });

    it('a slice with other labels is written, and keeps its name and resourceVersion', () => {
      const old = thinSlice('s', 'a', { of: 'web', team: 'a' });
      const { update } = pack([old, thinSlice('t', 'b')], 'ab');
      expect(update, 'Rule 7: empty has no label team').toEqual([thinSlice('s', 'a')]);
    });

    it('the arguments are not changed', () => {
      const given = [[thinSlice('s', 'ab'), thinSlice('t', 'cd')], endpoints('dAc'), empty, 4];
      const { args } = copyBack(packSlices, ...structuredClone(given));
      expect(args, 'Your code changed its arguments').toEqual(given);
    });
  });
}
