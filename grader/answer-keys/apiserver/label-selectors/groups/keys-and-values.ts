import { expect, it } from 'vitest';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { expectParsed, expectSyntaxErrors } from '../expect-parsed.ts';
import { requirement } from '../requirement.ts';

/** Tests parsing requirements that have a key and at most one value (rules 6 to 10). */
export function testKeysAndValues(): void {
  it('parses =, == and != with one value', () => {
    expectParsed('Rule 7', 'app=web').toEqual([requirement('app', '=', 'web')]);
    expectParsed('Rule 7', 'app==web').toEqual([requirement('app', '==', 'web')]);
    expectParsed('Rule 7', 'app!=web').toEqual([requirement('app', '!=', 'web')]);
  });

  it('parses > and < as gt and lt, keeping the number as a string', () => {
    expectParsed('Rule 7', 'cores>08').toEqual([requirement('cores', 'gt', '08')]);
    expectParsed('Rule 7', 'cores<16').toEqual([requirement('cores', 'lt', '16')]);
  });

  it('parses a bare key as exists, and !key as !', () => {
    expectParsed('Rule 6', 'app').toEqual([requirement('app', 'exists')]);
    expectParsed('Rule 6', '!app').toEqual([requirement('app', '!')]);
  });

  it('allows an empty value after =, == and !=', () => {
    expectParsed('Rule 8', 'x=').toEqual([requirement('x', '=', '')]);
    expectParsed('Rule 8', 'a=,b==,c!=').toEqual([
      requirement('a', '=', ''),
      requirement('b', '==', ''),
      requirement('c', '!=', ''),
    ]);
  });

  it('parses several comma-separated requirements', () => {
    expectParsed(
      'Rule 6: The bare key b ends at a comma, and so does !a. parseSelector consumes the commas and sorts by key',
      ' b , ! a ,c = 1 ',
    ).toEqual([requirement('a', '!'), requirement('b', 'exists'), requirement('c', '=', '1')]);
  });

  it('preserves keys and values exactly as written', () => {
    expectParsed('Rule 7', 'example.com/App=Web,constructor=016').toEqual([
      requirement('constructor', '=', '016'),
      requirement('example.com/App', '=', 'Web'),
    ]);
  });

  it('treats in and notin as ordinary words where a key or value is expected', () => {
    expectParsed('Rule 9', 'in=notin').toEqual([requirement('in', '=', 'notin')]);
    expectParsed('Rule 9', 'notin').toEqual([requirement('notin', 'exists')]);
    expectParsed('Rule 9', 'a!=in,!in').toEqual([
      requirement('a', '!=', 'in'),
      requirement('in', '!'),
    ]);
  });

  it('allows a comma after every kind of requirement', () => {
    expectParsed('Rules 6, 7 and 9', '!a,b,c>1,d<2,e!=x,in,notin').toEqual([
      requirement('a', '!'),
      requirement('b', 'exists'),
      requirement('c', 'gt', '1'),
      requirement('d', 'lt', '2'),
      requirement('e', '!=', 'x'),
      requirement('in', 'exists'),
      requirement('notin', 'exists'),
    ]);
  });

  it('parses an empty string as no requirements', () => {
    expect(parseSelector(''), "The provided parseSelector doesn't call your function here").toEqual(
      [],
    );
  });

  it('rejects a requirement that has no key', () => {
    expectSyntaxErrors('Rule 10', '=a', '>1', '(a)', ',x', 'x,', 'x,,y', '!', '!,x', '!!x', '!=a');
  });

  it('rejects an unknown operator', () => {
    expectSyntaxErrors(
      "Rule 10: The token after the key x isn't an operator",
      'x y',
      'x IN (a)',
      'x nott in (y)',
      'x (a)',
      'x!',
      'x)',
      'x exists',
    );
  });

  it('rejects constructor as an operator, even though every object has it', () => {
    expectSyntaxErrors('Rule 10', 'x constructor', 'x constructor y', 'x toString');
  });

  it('rejects extra tokens between a requirement and the next comma', () => {
    expectSyntaxErrors(
      'Rules 10 and 6: A requirement is complete after !x, or after an operator and at most one word. Leave the rest unread',
      '!x=a',
      '!x>1',
      'x=a b',
      'x==a==b',
      'x===a',
      'x=(a)',
      'x=a!y',
    );
  });

  it('rejects > and < without an integer', () => {
    expectSyntaxErrors('Rule 10', 'x>', 'x<,y', 'x>a');
  });
}
