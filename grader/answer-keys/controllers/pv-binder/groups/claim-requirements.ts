import { describe, it } from 'vitest';
import { canServe } from '#exercise/controllers/pv-binder';
import { claim, volume } from '../objects.ts';
import { expectPairs } from '../search.ts';

/** Tests `canServe`, which checks a volume's size, access modes and volume mode against a claim. */
export function testClaimRequirements(): void {
  describe('Claim requirements', () => {
    /** Checks the result of `canServe` for each pair of volume size and requested size. */
    const expectSizes = (
      pairs: readonly (readonly [string, string])[],
      expected: readonly boolean[],
    ) =>
      expectPairs(
        canServe,
        pairs.map(([size, request]) => [volume('disk', size), claim('data', request)]),
        expected,
        // If no size is accepted, the cause may be another requirement.
        (results) =>
          results.every((each) => each === false)
            ? 'Rules 3, 2 and 1: The volume is large enough, the access modes are equal, and neither object has a volumeMode.'
            : '',
      );

    it('requires at least the size that the claim requests (rule 1)', () => {
      const sizes = [
        ['5Gi', '3Gi'],
        ['3Gi', '3Gi'],
        ['1Gi', '3Gi'],
      ] as const;
      expectSizes(sizes, [true, true, false]);
    });

    it('compares sizes as quantities with units, not as strings (rule 1)', () => {
      const enough = [
        ['10Gi', '9Gi'],
        ['1Gi', '1G'],
        ['1Gi', '1024Mi'],
        ['2Ti', '500Gi'],
      ] as const;
      expectSizes(enough, [true, true, true, true]);
      const small = [
        ['900Mi', '1Gi'],
        ['1G', '1Gi'],
        ['9Gi', '10Gi'],
      ] as const;
      expectSizes(small, [false, false, false]);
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
      expectPairs(
        canServe,
        pairs.map(([offered, requested]) => [
          volume('disk', '5Gi', { modes: offered }),
          claim('data', '3Gi', { modes: requested }),
        ]),
        [true, true, false, false, false, false],
      );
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
      expectPairs(
        canServe,
        pairs.map(([offered, requested]) => [
          volume('disk', '5Gi', offered && { mode: offered }),
          claim('data', '3Gi', requested && { mode: requested }),
        ]),
        [true, false, false, true, true, false, false],
      );
    });
  });
}
