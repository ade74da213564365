import { describe, it } from 'vitest';
import { isReservedFor } from '#exercise/controllers/pv-binder';
import { claim, dataClaim, dataClaimRef, volume } from '../objects.ts';
import { expectFound, expectPairs } from '../search.ts';
import { testRandomSearches } from './best-fit.ts';

/**
 * Tests pre-binding, in which a volume is reserved through its claimRef (the `claim` option) or a
 * claim names its volume (`on`). `type` is the storage class. A search is `[claim, volumes, waits]`
 * and finds a volume's name or `none`. A claim that waits accepts only a reserved volume.
 */
export function testReserved(): void {
  describe('Reserved volumes', () => {
    const expectReserved = (claimRefs: readonly object[], expected: readonly boolean[]) =>
      expectPairs(
        isReservedFor,
        claimRefs.map((claimRef) => [volume('disk', '5Gi', { claim: claimRef }), dataClaim]),
        expected,
      );

    it("matches the claimRef against the claim's namespace, name and uid (rule 7)", () => {
      const claimRefs = [
        dataClaimRef,
        { name: 'other', uid: 'uid-other' },
        { ...dataClaimRef, namespace: 'shop' },
        { name: 'other', uid: 'uid-data' },
      ];
      expectReserved(claimRefs, [true, false, false, false]);
    });

    it('treats a volume with no claimRef as unreserved (rule 7)', () => {
      expectPairs(isReservedFor, [[volume('disk', '5Gi'), dataClaim]], [false]);
    });

    it('treats a different uid as an older claim with the same name (rule 7)', () => {
      expectReserved([{ name: 'data', uid: 'uid-old' }], [false]);
      expectFound(
        [[dataClaim, [volume('old', '5Gi', { claim: { name: 'data', uid: 'uid-old' } })]]],
        ['none'],
      );
    });

    it('matches by name if the claimRef has no uid (rule 7)', () => {
      const claimRefs = [{ name: 'data' }, { name: 'data', uid: '' }, { name: 'other' }];
      const similar = { namespace: 'defaultd', name: 'ata' };
      expectReserved([...claimRefs, similar], [true, true, false, false]);
    });

    it('tells apart names and namespaces with the same prefix (rule 7)', () => {
      const claimRefs = [
        ...['dat', 'data2', 'my-data'].map((name) => ({ name })),
        ...['defaul', 'default2'].map((namespace) => ({ name: 'data', namespace })),
        { name: 'data', namespace: undefined },
      ];
      expectReserved(
        claimRefs,
        claimRefs.map(() => false),
      );
    });

    it('prefers a reserved volume to one that fits better (rule 8)', () => {
      const better = [volume('a-fit', '3Gi'), volume('z-fit', '3Gi')];
      const halfBound = volume('begun', '20Gi', { claim: dataClaimRef, modes: ['RWO', 'ROX'] });
      const reservedByName = volume('promised', '9Gi', { claim: { name: 'data' } });
      const [first, last] = better as [(typeof better)[0], (typeof better)[0]];
      expectFound(
        [
          [dataClaim, [first, halfBound, last]],
          [dataClaim, [first, reservedByName, last]],
        ],
        ['begun', 'promised'],
        'One of the volumes is reserved for this claim, and can serve it',
      );
    });

    it("ignores a reserved volume's class and labels (rule 8)", () => {
      const withSelector = claim('data', '3Gi', { type: 'fast', selector: { zone: 'east' } });
      const fits = volume('fits', '3Gi', { type: 'fast', labels: { zone: 'east' } });
      expectFound(
        [[withSelector, [fits, volume('reserved', '3Gi', { claim: dataClaimRef })]]],
        ['reserved'],
      );
    });

    it('skips a reserved volume that is too small (rule 8)', () => {
      const volumes = [volume('tiny', '1Gi', { claim: dataClaimRef }), volume('free', '5Gi')];
      expectFound(
        [
          [dataClaim, volumes],
          [dataClaim, volumes.slice(0, 1)],
        ],
        ['free', 'none'],
      );
      const second = volume('second', '9Gi', { claim: { name: 'data' } });
      expectFound(
        [[dataClaim, [...volumes, second]]],
        ['second'],
        'Two volumes are reserved, but only one can serve the claim',
      );
    });

    it('considers only the named volume if the claim has a volumeName (rule 9)', () => {
      const volumes = [volume('small', '3Gi'), volume('wanted', '9Gi')];
      const halfBound = [...volumes, volume('begun', '5Gi', { claim: dataClaimRef })];
      const named = claim('data', '3Gi', { on: 'wanted' });
      const namesMissingVolume = claim('data', '3Gi', { on: 'lost' });
      const similar = ['wanted2', 'wante', 'my-wanted'].map((name) => volume(name, '3Gi'));
      const searches = [volumes, halfBound, similar].map((each) => [named, each] as const);
      expectFound(
        [...searches, [namesMissingVolume, volumes]],
        ['wanted', 'wanted', 'none', 'none'],
      );
    });

    it('requires a named volume to be free or reserved, and able to serve the claim (rule 9)', () => {
      const named = claim('data', '3Gi', { on: 'disk' });
      const other = { name: 'other', uid: 'uid-other' };
      const volumes = [
        volume('disk', '5Gi', { claim: other }),
        volume('disk', '1Gi'),
        volume('disk', '5Gi', { type: 'fast' }),
        volume('disk', '5Gi', { claim: dataClaimRef }),
      ];
      expectFound(
        volumes.map((each) => [named, [each]] as const),
        ['none', 'none', 'none', 'disk'],
      );
    });

    it('ignores the selector for a named volume (rule 9)', () => {
      const named = claim('data', '3Gi', { on: 'disk', selector: { zone: 'east' } });
      expectFound([[named, [volume('disk', '5Gi')]]], ['disk']);
    });

    it('gives a waiting claim only a reserved volume (rule 10)', () => {
      const free = volume('free', '3Gi');
      const reserved = volume('reserved', '9Gi', { claim: { name: 'data' } });
      expectFound(
        [
          [dataClaim, [free], true],
          [dataClaim, [free, reserved], true],
        ],
        ['none', 'reserved'],
      );
    });

    it('still checks the access modes and volumeMode of a reserved volume (rule 8)', () => {
      for (const options of [{ modes: ['ROX'] }, { mode: 'Block' }] as const) {
        const volumes = [
          volume('reserved', '5Gi', { claim: dataClaimRef, ...options }),
          volume('free', '9Gi'),
        ];
        expectFound(
          [
            [dataClaim, volumes],
            [dataClaim, volumes, true],
          ],
          ['free', 'none'],
        );
      }
    });

    it('skips a volume that is reserved for a similar claim (rules 4, 7 and 10)', () => {
      const others = [
        { name: 'data', uid: 'uid-old' },
        { name: 'data', namespace: 'dev' },
        { name: 'data2' },
      ];
      for (const other of others) {
        const volumes = [volume('theirs', '3Gi', { claim: other }), volume('free', '9Gi')];
        expectFound(
          [
            [dataClaim, volumes],
            [dataClaim, volumes, true],
          ],
          ['free', 'none'],
        );
      }
    });

    it("ignores a reserved volume's class, even if the claim waits or names it (rules 8 to 10)", () => {
      const volumes = [volume('disk', '5Gi', { claim: dataClaimRef, type: 'fast' })];
      const named = claim('data', '3Gi', { on: 'disk' });
      expectFound(
        [
          [dataClaim, volumes, true],
          [named, volumes],
        ],
        ['disk', 'disk'],
        'The volume is reserved for this claim',
      );
    });

    testRandomSearches();
  });
}
