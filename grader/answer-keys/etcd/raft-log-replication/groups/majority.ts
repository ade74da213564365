import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { committedIndex } from '#exercise/etcd/raft-log-replication';
import { callAll, copyBack } from '#suite';

const match = (...indexes: number[]) => new Map(indexes.map((index, i) => [i + 1, index]));

/** Finds the highest index that more than half of the voters have reached, by brute force. */
function expectedMajorityIndex(indexes: number[]): number {
  const hasMajority = (candidate: number) =>
    2 * indexes.filter((index) => index >= candidate).length > indexes.length;
  return Math.max(...[0, ...indexes].filter(hasMajority));
}

/** Covers rule 1 of the brief. */
export function testMajority(): void {
  it('returns the second highest index of three voters (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(12, 5, 6)), 'A majority of 3 voters is 2').toBe(6);
    expect(committedIndex([1, 2, 3], match(4, 12, 5)), 'A majority of 3 voters is 2').toBe(5);
  });

  it('returns the third highest index of five voters (rule 1)', () => {
    expect(
      committedIndex([1, 2, 3, 4, 5], match(7, 3, 6, 4, 5)),
      'A majority of 5 voters is 3',
    ).toBe(5);
  });

  it('returns the fifth highest index of nine voters (rule 1)', () => {
    const voters = [1, 2, 3, 4, 5, 6, 7, 8, 9];
    const indexes = match(9, 2, 3, 8, 5, 6, 7, 4, 1);
    expect(committedIndex(voters, indexes), 'A majority of 9 voters is 5').toBe(5);
  });

  it('needs more than half of an even number: two of two, or three of four (rule 1)', () => {
    expect(committedIndex([1, 2], match(12, 5)), 'A majority of 2 voters is 2').toBe(5);
    expect(committedIndex([1, 2, 3, 4], match(9, 8, 3, 2)), 'A majority of 4 voters is 3').toBe(3);
  });

  it('counts voters at the same index separately (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(7, 7, 3)), 'A majority of 3 voters is 2').toBe(7);
    expect(
      committedIndex([1, 2, 3, 4, 5], match(2, 2, 2, 8, 9)),
      'A majority of 5 voters is 3',
    ).toBe(2);
    expect(committedIndex([1, 2, 3], match(0, 0, 4)), 'A majority of 3 voters is 2').toBe(0);
  });

  it('returns the fourth highest index of six voters (rule 1)', () => {
    expect(
      committedIndex([1, 2, 3, 4, 5, 6], match(6, 5, 4, 3, 2, 1)),
      'A majority of 6 voters is 4',
    ).toBe(3);
  });

  it('treats a single voter as a majority (rule 1)', () => {
    expect(committedIndex([1], match(12))).toBe(12);
  });

  it('treats a voter that is missing from match as being at 0 (rule 1)', () => {
    expect(
      committedIndex([1, 2, 3], match(12)),
      'Voters 2 and 3 are missing from match, so the voters are at 12, 0 and 0',
    ).toBe(0);
    expect(
      committedIndex([1, 2, 3], match(12, 5)),
      'Voter 3 is missing from match, so the voters are at 12, 5 and 0',
    ).toBe(5);
  });

  it("ignores a node that isn't a voter (rule 1)", () => {
    const matchIndexes = new Map([
      [2, 3],
      [4, 1],
      [7, 2],
      [9, 8],
    ]);
    expect(
      committedIndex([2, 4, 7], matchIndexes),
      "The voters are at 3, 1 and 2, and node 9 isn't a voter",
    ).toBe(2);
  });

  it('compares indexes as numbers, so 9 comes before 10 (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(100, 9, 10)), 'A majority of 3 voters is 2').toBe(10);
  });

  it("doesn't modify the voters or their indexes (rule 1)", () => {
    const voters = [3, 4, 1, 2];
    const { args } = copyBack(committedIndex, voters, match(5, 7, 6));
    expect(args, 'Compared: the arguments after the call').toEqual([voters, match(5, 7, 6)]);
  });

  it('returns the highest index that a majority has reached, for random indexes', async () => {
    const indexes = fc.array(fc.nat(20), { minLength: 1, maxLength: 7 });
    const property = fc.property(casesOf(indexes, 80), (cases) => {
      const calls = cases.map((indexes) => [indexes.map((_, i) => i + 1), match(...indexes)]);
      const results = callAll(calls.map((args) => ({ on: committedIndex, args })));
      for (const [i, indexes] of cases.entries())
        expect(
          results[i],
          `Rule 1: The voters are at ${indexes.join(', ')}. Compared: the result of committedIndex`,
        ).toEqual(expectedMajorityIndex(indexes));
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
