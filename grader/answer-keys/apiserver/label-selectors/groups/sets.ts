import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { batch } from '#suite';
import { unreadable, written } from '../random-selectors.ts';
import { expectRefusals } from '../refusal.ts';
import { requirement } from '../requirement.ts';

const read = (rule: string, text: string) => expect(parseSelector(text), `${rule}: ${text}`);

/** Rules 11 to 13. */
export function readSets(): void {
  it('in and notin take the values in parentheses', () => {
    read('rule 11', 'app in (api,web)').toEqual([requirement('app', 'in', 'api', 'web')]);
    read('rule 11', 'app notin (web)').toEqual([requirement('app', 'notin', 'web')]);
  });

  it('the values are sorted, capitals first, and each is there once', () => {
    read('rule 11', 'x in (b,a,C,b,10,9)').toEqual([
      requirement('x', 'in', '10', '9', 'C', 'a', 'b'),
    ]);
  });

  it('a value can be any word, even constructor', () => {
    read('rule 11', 'x in (constructor,a)').toEqual([requirement('x', 'in', 'a', 'constructor')]);
  });

  it('a set can have a dozen values', () => {
    const values = 'abcdefghijkl'.split('');
    read('rule 11', `x in (${values.join()})`).toEqual([requirement('x', 'in', ...values)]);
  });

  it('empty parentheses are the set of the empty value', () => {
    read('rule 12', 'x in ()').toEqual([requirement('x', 'in', '')]);
    read('rule 12', 'x notin ( )').toEqual([requirement('x', 'notin', '')]);
  });

  it('a value left out before, between or after commas is empty', () => {
    for (const text of ['x in (a,)', 'x in (,a)', 'x in (a,,a)'])
      read('rule 12', text).toEqual([requirement('x', 'in', '', 'a')]);
  });

  it('each set has only its own values, and numbers in it are texts', () => {
    read('rule 11', 'a in (4,016,16),b notin (y,x,y)').toEqual([
      requirement('a', 'in', '016', '16', '4'),
      requirement('b', 'notin', 'x', 'y'),
    ]);
  });

  it('several values can be left out', () => {
    read('rule 12', 'x in (,)').toEqual([requirement('x', 'in', '')]);
    read('rule 12', 'x in (,,a)').toEqual([requirement('x', 'in', '', 'a')]);
  });

  it('in and notin may be values, and keys, of a set', () => {
    read('rule 9', 'a in (in,notin)').toEqual([requirement('a', 'in', 'in', 'notin')]);
    read('rule 9', 'in in (in)').toEqual([requirement('in', 'in', 'in')]);
    read('rule 9', 'notin notin (notin)').toEqual([requirement('notin', 'notin', 'notin')]);
  });

  it('a set is one requirement among others', () => {
    read('rule 11', 'x notin (b,,a),bar,z in (),w>1').toEqual([
      requirement('bar', 'exists'),
      requirement('w', 'gt', '1'),
      requirement('x', 'notin', '', 'a', 'b'),
      requirement('z', 'in', ''),
    ]);
  });

  it('a set needs both its parentheses, and commas between its values', () => {
    expectRefusals('rule 13', 'x in', 'x in a', 'x notin a)', 'x in,y', 'x in )', 'x in (');
    expectRefusals('rule 13', 'x in (a', 'x in (a,', 'x in (a b)', 'x in ((a))', 'x in (a=b)');
  });

  it('after a set or a negation there is a comma or the end', () => {
    expectRefusals('rule 13', 'x in (a) b', 'x in (a))', 'a in (b)c notin (d)', '!x in (a)');
  });

  it('a refused set leaves nothing behind for the next text', () => {
    const [, next] = batch(parseSelector, [['x in (a b)'], ['app in (web)']]);
    expect(next, 'rule 11: app in (web), after x in (a b)').toEqual({
      value: [requirement('app', 'in', 'web')],
    });
  });

  it('random texts mean what they were made of, also after a refused one', () => {
    const property = fc.property(casesOf(fc.tuple(unreadable, written), 100), (cases) => {
      const answers = batch(
        parseSelector,
        cases.flatMap(([refused, { text }]) => [[refused], [text]]),
      );
      for (const [i, [, { text, requirements }]] of cases.entries())
        expect(answers[2 * i + 1], `the text ${JSON.stringify(text)}`).toEqual({
          value: requirements,
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
