import { describe, expect, it } from 'vitest';
import { findCulprits } from './find-culprits.ts';

const parts = Array.from({ length: 20 }, (_, i) => `part-${i}`);

/** Breaks when all parts of one of these groups are there; counts how often it is asked. */
function world(...groups: string[][]) {
  const asked: string[][] = [];
  const breaks = async (own: readonly string[]) => {
    asked.push([...own]);
    return groups.some((group) => group.every((id) => own.includes(id)));
  };
  return { asked, breaks };
}

describe('parts that break something are found', () => {
  it('one of twenty, in few tries', async () => {
    const { asked, breaks } = world(['part-13']);
    expect(await findCulprits(parts, breaks)).toEqual([['part-13']]);
    expect(asked.length).toBeLessThanOrEqual(12);
  });

  it('the suspected one at once', async () => {
    const { asked, breaks } = world(['part-13']);
    expect(await findCulprits(parts, breaks, { suspect: 'part-13' })).toEqual([['part-13']]);
    expect(asked).toHaveLength(3);
  });

  it('in spite of a wrong suspicion', async () => {
    expect(await findCulprits(parts, world(['part-2']).breaks, { suspect: 'part-13' })).toEqual([
      ['part-2'],
    ]);
  });

  it('several, each for itself', async () => {
    const found = await findCulprits(parts, world(['part-2'], ['part-13'], ['part-19']).breaks);
    expect(found.flat().sort()).toEqual(['part-13', 'part-19', 'part-2']);
    expect(found).toHaveLength(3);
  });

  it('two that only break it together', async () => {
    const [found, ...more] = await findCulprits(parts, world(['part-3', 'part-17']).breaks);
    expect(found!.sort()).toEqual(['part-17', 'part-3']);
    expect(more).toEqual([]);
  });

  it('by quick tries, so that only the first and the last one go to the end', async () => {
    const { asked, breaks } = world(['part-13']);
    const failsEarly = world(['part-13']).breaks;
    expect(await findCulprits(parts, breaks, { failsEarly })).toEqual([['part-13']]);
    expect(asked).toHaveLength(2);
  });

  it('one that breaks it later, too', async () => {
    const { breaks } = world(['part-2'], ['part-13']);
    const failsEarly = world(['part-13']).breaks;
    expect(await findCulprits(parts, breaks, { failsEarly })).toEqual([['part-13'], ['part-2']]);
  });

  it('one that breaks it early with another, and later by itself', async () => {
    const { breaks } = world(['part-17']);
    const failsEarly = world(['part-3', 'part-17']).breaks;
    expect(await findCulprits(parts, breaks, { failsEarly })).toEqual([['part-17']]);
  });

  it('none, when nothing breaks', async () => {
    expect(await findCulprits(parts, world().breaks)).toEqual([]);
  });
});
