import { describe, expect, it } from 'vitest';
import { findCulprits } from './find-culprits.ts';

const parts = Array.from({ length: 20 }, (_, i) => `part-${i}`);

/**
 * Creates a failure test that fails when every part of any one group is present, and records its
 * calls.
 */
function fakeFailure(...groups: string[][]) {
  const calls: string[][] = [];
  const fails = async (candidates: readonly string[]) => {
    calls.push([...candidates]);
    return groups.some((group) => group.every((id) => candidates.includes(id)));
  };
  return { calls, fails };
}

describe('findCulprits', () => {
  it('finds one culprit among twenty parts in a few runs', async () => {
    const { calls, fails } = fakeFailure(['part-13']);
    expect(await findCulprits(parts, fails)).toEqual([['part-13']]);
    expect(calls.length).toBeLessThanOrEqual(12);
  });

  it('confirms a correct suspect without bisecting', async () => {
    const { calls, fails } = fakeFailure(['part-13']);
    expect(await findCulprits(parts, fails, { suspect: 'part-13' })).toEqual([['part-13']]);
    expect(calls).toHaveLength(3);
  });

  it('finds the culprit when the suspect is wrong', async () => {
    expect(
      await findCulprits(parts, fakeFailure(['part-2']).fails, { suspect: 'part-13' }),
    ).toEqual([['part-2']]);
  });

  it('finds several independent culprits', async () => {
    const found = await findCulprits(
      parts,
      fakeFailure(['part-2'], ['part-13'], ['part-19']).fails,
    );
    expect(found.flat().sort()).toEqual(['part-13', 'part-19', 'part-2']);
    expect(found).toHaveLength(3);
  });

  it('finds two parts that only fail together', async () => {
    const [found, ...rest] = await findCulprits(parts, fakeFailure(['part-3', 'part-17']).fails);
    expect(found!.sort()).toEqual(['part-17', 'part-3']);
    expect(rest).toEqual([]);
  });

  it('bisects with the fast test, and runs the full test only twice', async () => {
    const { calls, fails } = fakeFailure(['part-13']);
    const failsEarly = fakeFailure(['part-13']).fails;
    expect(await findCulprits(parts, fails, { failsEarly })).toEqual([['part-13']]);
    expect(calls).toHaveLength(2);
  });

  it('also finds a part that fails later', async () => {
    const { fails } = fakeFailure(['part-2'], ['part-13']);
    const failsEarly = fakeFailure(['part-13']).fails;
    expect(await findCulprits(parts, fails, { failsEarly })).toEqual([['part-13'], ['part-2']]);
  });

  it('isolates a part that fails early in combination and later on its own', async () => {
    const { fails } = fakeFailure(['part-17']);
    const failsEarly = fakeFailure(['part-3', 'part-17']).fails;
    expect(await findCulprits(parts, fails, { failsEarly })).toEqual([['part-17']]);
  });

  it('returns no culprits when nothing fails', async () => {
    expect(await findCulprits(parts, fakeFailure().fails)).toEqual([]);
  });
});
