import { describe, expect, it } from 'vitest';
import { canServe } from '#exercise/controllers/pv-binder';
import { claim, volume } from '../objects.ts';
import { checkPairs } from '../search.ts';

/** What a volume must be able to do. */
export function testLargeEnough(): void {
  describe('Claim requirements', () => {
    /** Whether a volume of the first size serves a claim that asks for the second. */
    const compare = (pairs: readonly (readonly [string, string])[]) =>
      checkPairs(
        canServe,
        pairs.map(([size, request]) => [volume('disk', size), claim('data', request)]),
      );

    it('requires at least the size that the claim requests (rule 1)', () => {
      const sizes = [
        ['5Gi', '3Gi'],
        ['3Gi', '3Gi'],
        ['1Gi', '3Gi'],
      ] as const;
      expect(compare(sizes)).toEqual([true, true, false]);
    });

    it('compares sizes as quantities with units, not as strings (rule 1)', () => {
      const enough = [
        ['10Gi', '9Gi'],
        ['1Gi', '1G'],
        ['1Gi', '1024Mi'],
        ['2Ti', '500Gi'],
      ] as const;
      expect(compare(enough), 'Each volume is large enough').toEqual([true, true, true, true]);
      const small = [
        ['900Mi', '1Gi'],
        ['1G', '1Gi'],
        ['9Gi', '10Gi'],
      ] as const;
      expect(compare(small), 'Each volume is too small').toEqual([false, false, false]);
    });

    it("requires all of the claim's access modes, and allows more (rule 2)", () => {
      const pairs = [
        [['RWO', 'ROX'], ['RWO']],
        [
          ['ROX', 'RWO'],
          ['RWO', 'ROX'],
        ],
        [['RWO'], ['RWO', 'ROX']],
        [['ROX'], ['RWO']],
        [['RWX'], ['RWO']],
        [['RWOP'], ['RWO']],
      ] as const;
      const answers = checkPairs(
        canServe,
        pairs.map(([has, wants]) => [
          volume('disk', '5Gi', { modes: has }),
          claim('data', '3Gi', { modes: wants }),
        ]),
      );
      expect(answers).toEqual([true, true, false, false, false, false]);
    });

    it('requires the same volumeMode, which defaults to Filesystem (rule 3)', () => {
      const pairs = [
        ['Block', 'Block'],
        ['Block', 'Filesystem'],
        ['Filesystem', 'Block'],
        ['Filesystem', undefined],
        [undefined, 'Filesystem'],
        [undefined, 'Block'],
        ['Block', undefined],
      ] as const;
      const answers = checkPairs(
        canServe,
        pairs.map(([has, wants]) => [
          volume('disk', '5Gi', has && { mode: has }),
          claim('data', '3Gi', wants && { mode: wants }),
        ]),
      );
      expect(answers).toEqual([true, false, false, true, true, false, false]);
    });
  });
}
