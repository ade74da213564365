import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { type BatchOutcome, batch } from '#suite';
import { expectParsed, expectSyntaxErrors } from '../expect-parsed.ts';
import { anyInvalidSelector, anySelector } from '../random-selectors.ts';
import { requirement } from '../requirement.ts';

function unwrap(outcome: BatchOutcome): unknown {
  if ('error' in outcome) throw outcome.error;
  return outcome.value;
}

/** Tests parsing the value sets after `in` and `notin` (rules 11 to 13). */
export function testSets(): void {
  it('parses the parenthesized values after in and notin', () => {
    expectParsed('Rule 11', 'app in (api,web)').toEqual([requirement('app', 'in', 'api', 'web')]);
    expectParsed('Rule 11', 'app notin (web)').toEqual([requirement('app', 'notin', 'web')]);
  });

  it('sorts the values, uppercase first, and removes duplicates', () => {
    expectParsed('Rule 11', 'x in (b,a,C,b,10,9)').toEqual([
      requirement('x', 'in', '10', '9', 'C', 'a', 'b'),
    ]);
  });

  it('accepts any word as a value, even constructor', () => {
    expectParsed('Rule 11', 'x in (constructor,a)').toEqual([
      requirement('x', 'in', 'a', 'constructor'),
    ]);
  });

  it('handles a set with a dozen values', () => {
    const values = 'abcdefghijkl'.split('');
    expectParsed('Rule 11', `x in (${values.join()})`).toEqual([requirement('x', 'in', ...values)]);
  });

  it('parses () as a set containing the empty value', () => {
    expectParsed('Rule 12', 'x in ()').toEqual([requirement('x', 'in', '')]);
    expectParsed('Rule 12', 'x notin ( )').toEqual([requirement('x', 'notin', '')]);
  });

  it('treats an omitted value before, between or after commas as empty', () => {
    for (const text of ['x in (a,)', 'x in (,a)', 'x in (a,,a)'])
      expectParsed('Rule 12', text).toEqual([requirement('x', 'in', '', 'a')]);
  });

  it("keeps each set's values separate, and keeps numbers as strings", () => {
    expectParsed('Rule 11', 'a in (4,016,16),b notin (y,x,y)').toEqual([
      requirement('a', 'in', '016', '16', '4'),
      requirement('b', 'notin', 'x', 'y'),
    ]);
  });

  it('allows several omitted values', () => {
    expectParsed('Rule 12', 'x in (,)').toEqual([requirement('x', 'in', '')]);
    expectParsed('Rule 12', 'x in (,,a)').toEqual([requirement('x', 'in', '', 'a')]);
  });

  it("allows in and notin as a set's key or values", () => {
    expectParsed('Rule 9', 'a in (in,notin)').toEqual([requirement('a', 'in', 'in', 'notin')]);
    expectParsed('Rule 9', 'in in (in)').toEqual([requirement('in', 'in', 'in')]);
    expectParsed('Rule 9', 'notin notin (notin)').toEqual([requirement('notin', 'notin', 'notin')]);
  });

  it('parses a set alongside other requirements', () => {
    expectParsed('Rule 11', 'x notin (b,,a),bar,z in (),w>1').toEqual([
      requirement('bar', 'exists'),
      requirement('w', 'gt', '1'),
      requirement('x', 'notin', '', 'a', 'b'),
      requirement('z', 'in', ''),
    ]);
  });

  it('rejects a set with a missing parenthesis or comma', () => {
    expectSyntaxErrors('Rule 13', 'x in', 'x in a', 'x notin a)', 'x in,y', 'x in )', 'x in (');
    expectSyntaxErrors('Rule 13', 'x in (a', 'x in (a,', 'x in (a b)', 'x in ((a))', 'x in (a=b)');
  });

  it('requires a comma or the end after a set or a negation', () => {
    expectSyntaxErrors(
      'Rules 6 and 10: Tokens are left over after a complete requirement',
      'x in (a) b',
      'x in (a))',
      'a in (b)c notin (d)',
      '!x in (a)',
    );
  });

  it('keeps no state from a rejected set', () => {
    const [, next] = batch(parseSelector, [['x in (a b)'], ['app in (web)']]);
    expect(
      unwrap(next!),
      'Rule 11: The previous call was for the invalid string "x in (a b)"',
    ).toEqual([requirement('app', 'in', 'web')]);
  });

  it('parses random selectors correctly, even after a rejected one', async () => {
    const property = fc.property(
      casesOf(fc.tuple(anyInvalidSelector, anySelector), 100),
      (cases) => {
        const results = batch(
          parseSelector,
          cases.flatMap(([invalid, { text }]) => [[invalid], [text]]),
        );
        for (const [i, [invalid, { requirements }]] of cases.entries())
          expect(
            unwrap(results[2 * i + 1]!),
            `Rules 6 to 12: The previous call was for the invalid string "${invalid}"`,
          ).toEqual(requirements);
      },
    );
    await fc.assert(property, { numRuns: 1 });
  });
}
