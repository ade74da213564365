import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { findVolume } from '#exercise/controllers/pv-binder';
import { copyBack } from '#suite';
import { expectedVolume, randomSearch } from '../model.ts';
import { claim, dataClaim, volume } from '../objects.ts';
import { expectFound } from '../search.ts';

/**
 * Tests which of the unclaimed PersistentVolumes `findVolume` picks for a claim.
 * `dataClaim` requests 3Gi. In the builders' options, `modes` is the access modes, `mode` the
 * volumeMode and `type` the storage class.
 */
export function testBestFit(): void {
  describe('The best fit', () => {
    it('picks the smallest volume that is large enough (rule 6)', () => {
      const volumes = [
        volume('large', '20Gi'),
        volume('small', '1Gi'),
        volume('right', '5Gi'),
        volume('larger', '9Gi'),
      ];
      expectFound([[dataClaim, volumes]], ['right'], (found) =>
        found === 'none'
          ? 'Rule 5: Three free volumes can serve the claim. Nothing has a storageClassName, and a claim with no selector accepts any labels'
          : 'Three volumes are large enough, and each has one access mode',
      );
    });

    it('compares sizes as quantities (rule 6)', () => {
      const sizes = ['10Gi', '9Gi', '9000Mi', '1Ti'].map((size) => volume(size, size));
      expectFound([[dataClaim, sizes]], ['9000Mi'], '9000Mi is less than 9Gi, which is 9216Mi');
    });

    it('returns undefined if no volume fits (rule 6)', () => {
      const small = [volume('small', '1Gi')];
      expectFound(
        [
          [dataClaim, small],
          [dataClaim, []],
        ],
        ['none', 'none'],
        'Rule 4: No volume can serve the claim',
      );
    });

    it("skips a volume that can't serve the claim, however good a fit it is otherwise (rules 4 and 6)", () => {
      const volumes = [
        volume('read', '3Gi', { modes: ['ROX'] }),
        volume('block', '3Gi', { mode: 'Block' }),
        volume('tiny', '1Gi'),
        volume('right', '9Gi', { modes: ['RWO', 'ROX'] }),
      ];
      expectFound(
        [[dataClaim, volumes]],
        ['right'],
        'Rule 4: Only the volume "right" can serve the claim',
      );
    });

    it('skips a volume that belongs to another claim, whatever its status (rule 4)', () => {
      const other = { name: 'other', uid: 'uid-other' };
      const volumes = [
        volume('taken', '3Gi', { claim: other, phase: 'Available' }),
        volume('left', '4Gi', { claim: other, phase: 'Released' }),
        volume('promised', '5Gi', { claim: { name: 'other' }, phase: 'Available' }),
        volume('free', '9Gi', { phase: 'Available' }),
      ];
      expectFound(
        [
          [dataClaim, volumes],
          [dataClaim, volumes.slice(0, 3)],
        ],
        ['free', 'none'],
      );
    });

    it('treats a volume with no claimRef as free, whatever its status (rule 4)', () => {
      const searches = ['Pending', 'Released'].map(
        (phase) => [dataClaim, [volume('disk', '5Gi', { phase })]] as const,
      );
      expectFound(searches, ['disk', 'disk']);
    });

    it('requires the same storage class (rule 5)', () => {
      const volumes = [
        volume('fast', '4Gi', { type: 'fast' }),
        volume('faster', '3Gi', { type: 'faster' }),
        volume('plain', '5Gi'),
      ];
      const fast = claim('data', '3Gi', { type: 'fast' });
      const slow = claim('data', '3Gi', { type: 'slow' });
      expectFound(
        [
          [fast, volumes],
          [dataClaim, volumes],
          [slow, volumes],
        ],
        ['fast', 'plain', 'none'],
        'A claim or volume that shows no class has no storageClassName',
      );
    });

    it('treats a missing class and an empty one as equal (rule 5)', () => {
      const empty = claim('data', '3Gi', { type: '' });
      const volumes = [volume('fast', '3Gi', { type: 'fast' })];
      const plain = [...volumes, volume('plain', '5Gi')];
      const blank = [...volumes, volume('blank', '5Gi', { type: '' })];
      expectFound(
        [
          [empty, plain],
          [dataClaim, blank],
        ],
        ['plain', 'blank'],
        "Of the claim and the 5Gi volume, one has no storageClassName and the other has '', so their classes match",
      );
    });

    it("requires the selector to match the volume's labels (rule 5)", () => {
      const volumes = [
        volume('bare', '3Gi'),
        volume('west', '4Gi', { labels: { zone: 'west' } }),
        volume('east', '5Gi', { labels: { zone: 'east', tier: 'gold' } }),
      ];
      const east = claim('data', '3Gi', { selector: { zone: 'east' } });
      const north = claim('data', '3Gi', { selector: { zone: 'north' } });
      expectFound(
        [
          [east, volumes],
          [north, volumes],
          [dataClaim, volumes],
        ],
        ['east', 'none', 'bare'],
      );
    });

    it('supports matchExpressions in the selector (rule 5)', () => {
      const selector = { matchExpressions: [{ key: 'zone', operator: 'In', values: ['east'] }] };
      const withSelector = { ...dataClaim, spec: { ...dataClaim.spec, selector } };
      const volumes = [
        volume('west', '3Gi', { labels: { zone: 'west' } }),
        volume('east', '5Gi', { labels: { zone: 'east' } }),
      ];
      expectFound([[withSelector, volumes]], ['east']);
      const notWest = { matchExpressions: [{ key: 'zone', operator: 'NotIn', values: ['west'] }] };
      const other = { ...dataClaim, spec: { ...dataClaim.spec, selector: notWest } };
      const unlabeled = volume('bare', '4Gi');
      expectFound(
        [[other, [...volumes, unlabeled]]],
        ['bare'],
        'A volume without labels can match',
      );
    });

    it('prefers fewer access modes to a smaller size (rule 6)', () => {
      const volumes = [
        volume('shared', '3Gi', { modes: ['RWO', 'ROX', 'RWX'] }),
        volume('read', '4Gi', { modes: ['RWO', 'ROX'] }),
        volume('large', '20Gi'),
        volume('plain', '9Gi'),
        volume('last', '3Gi', { modes: ['RWO', 'ROX', 'RWX'] }),
      ];
      const readers = claim('data', '3Gi', { modes: ['ROX'] });
      expectFound(
        [
          [dataClaim, volumes],
          [readers, volumes],
        ],
        ['plain', 'read'],
        'The number of access modes decides first, and then the size',
      );
    });

    it("doesn't modify the input array (rule 6)", () => {
      const volumes = [volume('large', '20Gi'), volume('right', '5Gi'), volume('small', '1Gi')];
      const { args } = copyBack(findVolume, dataClaim, volumes, false);
      expect(args, 'Compared: the arguments after the call').toEqual([dataClaim, volumes, false]);
    });
  });
}

/**
 * Compares `findVolume` with a model on random inputs, to catch what the fixed cases in this group
 * and the next one miss.
 */
export function testRandomSearches(): void {
  it('handles random claims and volumes (rules 1 to 10)', async () => {
    const property = fc.property(casesOf(randomSearch, 80), (searches) => {
      expectFound(searches, searches.map(expectedVolume));
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
