import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { committedIndex } from '#exercise/etcd/raft-log-replication';
import { batch, copyBack } from '#suite';

const match = (...indexes: number[]) => new Map(indexes.map((index, i) => [i + 1, index]));

/** The highest index that more than half have reached, found by trying all. */
function reachedByMost(indexes: number[]): number {
  const enough = (tried: number) =>
    2 * indexes.filter((index) => index >= tried).length > indexes.length;
  return Math.max(...[0, ...indexes].filter(enough));
}

/** Rule 1. */
export function majority(): void {
  it('of three voters the second highest index is what two have reached (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(12, 5, 6)), 'Of three at 12, 5 and 6').toBe(6);
    expect(committedIndex([1, 2, 3], match(4, 12, 5)), 'Of three at 4, 12 and 5').toBe(5);
  });

  it('of five voters it is the third highest (rule 1)', () => {
    expect(
      committedIndex([1, 2, 3, 4, 5], match(7, 3, 6, 4, 5)),
      'Of five at 7, 3, 6, 4 and 5',
    ).toBe(5);
  });

  it('of nine voters it is the fifth highest (rule 1)', () => {
    const voters = [1, 2, 3, 4, 5, 6, 7, 8, 9];
    const indexes = match(9, 2, 3, 8, 5, 6, 7, 4, 1);
    expect(committedIndex(voters, indexes), 'Of nine at 1 to 9').toBe(5);
  });

  it('of an even number half is not enough: both of two, three of four (rule 1)', () => {
    expect(committedIndex([1, 2], match(12, 5)), 'Of two at 12 and 5').toBe(5);
    expect(committedIndex([1, 2, 3, 4], match(9, 8, 3, 2)), 'Of four at 9, 8, 3 and 2').toBe(3);
  });

  it('voters at the same index count one by one (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(7, 7, 3)), 'Of three at 7, 7 and 3').toBe(7);
    expect(
      committedIndex([1, 2, 3, 4, 5], match(2, 2, 2, 8, 9)),
      'Of five at 2, 2, 2, 8 and 9',
    ).toBe(2);
    expect(committedIndex([1, 2, 3], match(0, 0, 4)), 'Of three at 0, 0 and 4').toBe(0);
  });

  it('of six voters it is the fourth highest (rule 1)', () => {
    expect(committedIndex([1, 2, 3, 4, 5, 6], match(6, 5, 4, 3, 2, 1)), 'Of six at 1 to 6').toBe(3);
  });

  it('a single voter is a majority (rule 1)', () => {
    expect(committedIndex([1], match(12)), 'Of one at 12').toBe(12);
  });

  it('a voter that is not in match has reached 0 (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(12)), 'Of three, one at 12').toBe(0);
    expect(committedIndex([1, 2, 3], match(12, 5)), 'Of three, two at 12 and 5').toBe(5);
  });

  it('a node that is no voter does not count (rule 1)', () => {
    const known = new Map([
      [2, 3],
      [4, 1],
      [7, 2],
      [9, 8],
    ]);
    expect(committedIndex([2, 4, 7], known), 'Of voters at 3, 1 and 2, and a stranger at 8').toBe(
      2,
    );
  });

  it('indexes are numbers, not texts: 9 comes before 10 (rule 1)', () => {
    expect(committedIndex([1, 2, 3], match(100, 9, 10)), 'Of three at 100, 9 and 10').toBe(10);
  });

  it('the voters and their indexes stay as they were (rule 1)', () => {
    const voters = [3, 4, 1, 2];
    const { args } = copyBack(committedIndex, voters, match(5, 7, 6));
    expect(args, 'The arguments after the call').toEqual([voters, match(5, 7, 6)]);
  });

  it('any indexes: as many as a majority have reached it, and fewer what lies above', () => {
    const indexes = fc.array(fc.nat(20), { minLength: 1, maxLength: 7 });
    const property = fc.property(casesOf(indexes, 80), (cases) => {
      const calls = cases.map((indexes) => [indexes.map((_, i) => i + 1), match(...indexes)]);
      const answers = batch(committedIndex, calls);
      for (const [i, indexes] of cases.entries())
        expect(answers[i], `Of ${indexes.length} voters at ${indexes.join(', ')}`).toEqual({
          value: reachedByMost(indexes),
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
