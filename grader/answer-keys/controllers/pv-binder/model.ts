import * as fc from 'fast-check';
import { type Claim, claim, type Volume, volume } from './objects.ts';
import type { Search } from './search.ts';

const type = fc.constantFrom(undefined, '', 'fast');
const modes = fc.constantFrom(
  ...([['RWO'], ['RWO', 'ROX'], ['RWX', 'RWO', 'ROX'], ['ROX']] as const),
);
const claimRef = fc.constantFrom(
  // Most volumes are unclaimed, so that there are several candidates to compare.
  ...Array<undefined>(12).fill(undefined),
  { name: 'data' },
  ...[{ name: 'data', uid: 'uid-data' }, { name: 'data', uid: 'uid-old' }, { name: 'data2' }],
  ...[{ name: 'dat' }, { name: 'data', namespace: 'dev' }],
);
/** Sizes in Gi, chosen to sort differently as strings. */
const size = fc.constantFrom(2, 5, 9, 10, 30);

const randomVolume = fc.record({ size, type, modes, claimRef });
const randomClaim = fc.record({ size, type, modes, waits: fc.boolean() });

/**
 * Generates a claim and volumes. At most one volume is reserved for the claim, and no two unclaimed
 * ones tie.
 */
export const randomSearch: fc.Arbitrary<Search> = fc
  .tuple(
    randomClaim,
    fc.uniqueArray(randomVolume, {
      maxLength: 7,
      selector: ({ size, modes, claimRef }) =>
        isReserved(claimRef) ? 'reserved' : `${size} ${modes.length}`,
    }),
  )
  .map(([{ waits, size, type, modes }, volumes]) => [
    claim('data', `${size}Gi`, { modes, ...(type !== undefined && { type }) }),
    volumes.map(({ size, type, modes, claimRef: ref }, i) =>
      volume(`disk-${i}`, `${size}Gi`, {
        modes,
        ...(type !== undefined && { type }),
        ...(ref && { claim: ref }),
      }),
    ),
    waits,
  ]);

function isReserved(ref: { name?: string; namespace?: string; uid?: string } | undefined): boolean {
  return ref?.name === 'data' && ref.uid !== 'uid-old' && ref.namespace !== 'dev';
}

/**
 * Models `findVolume` by applying its rules one at a time. Returns the volume's name, or `none`.
 */
export function expectedVolume([pvc, volumes, waits]: Search): string {
  const parseGi = (text = '') => Number(text.replace('Gi', ''));
  const sizeOf = ({ spec }: Volume) => parseGi(spec?.capacity?.storage);
  const classOf = ({ spec }: Volume | Claim) => spec?.storageClassName || 'none';
  const largeEnough = volumes.filter(
    (each) => sizeOf(each) >= parseGi(pvc.spec?.resources?.requests?.storage),
  );
  const compatible = largeEnough.filter((each) => {
    const supportedModes = new Set(each.spec?.accessModes);
    return (pvc.spec?.accessModes ?? []).every((mode) => supportedModes.has(mode));
  });
  const reserved = compatible.find(({ spec }) => isReserved(spec?.claimRef));
  const free = compatible.filter((each) => !each.spec?.claimRef && classOf(each) === classOf(pvc));
  const weight = (each: Volume) => (each.spec?.accessModes?.length ?? 0) * 1000 + sizeOf(each);
  const [best] = waits ? [] : free.toSorted((a, b) => weight(a) - weight(b));
  return (reserved ?? best)?.metadata.name ?? 'none';
}
