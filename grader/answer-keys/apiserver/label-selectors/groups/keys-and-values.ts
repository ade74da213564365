import { expect, it } from 'vitest';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { expectSyntaxErrors } from '../expect-syntax-errors.ts';
import { requirement } from '../requirement.ts';

/** Tests parsing requirements that have a key and at most one value (rules 6 to 10). */
export function testKeysAndValues(): void {
  it('parses =, == and != with one value', () => {
    const expectParsed = (text: string) => expect(parseSelector(text), `rule 7: ${text}`);
    expectParsed('app=web').toEqual([requirement('app', '=', 'web')]);
    expectParsed('app==web').toEqual([requirement('app', '==', 'web')]);
    expectParsed('app!=web').toEqual([requirement('app', '!=', 'web')]);
  });

  it('parses > and < as gt and lt, keeping the number as a string', () => {
    expect(parseSelector('cores>08'), 'rule 7: >').toEqual([requirement('cores', 'gt', '08')]);
    expect(parseSelector('cores<16'), 'rule 7: <').toEqual([requirement('cores', 'lt', '16')]);
  });

  it('parses a bare key as exists, and !key as !', () => {
    expect(parseSelector('app'), 'rule 6: app').toEqual([requirement('app', 'exists')]);
    expect(parseSelector('!app'), 'rule 6: !app').toEqual([requirement('app', '!')]);
  });

  it('allows an empty value after =, == and !=', () => {
    expect(parseSelector('x='), 'rule 8: x=').toEqual([requirement('x', '=', '')]);
    expect(parseSelector('a=,b==,c!='), 'rule 8: a=,b==,c!=').toEqual([
      requirement('a', '=', ''),
      requirement('b', '==', ''),
      requirement('c', '!=', ''),
    ]);
  });

  it('parses several comma-separated requirements', () => {
    expect(parseSelector(' b , ! a ,c = 1 '), 'rule 6: " b , ! a ,c = 1 "').toEqual([
      requirement('a', '!'),
      requirement('b', 'exists'),
      requirement('c', '=', '1'),
    ]);
  });

  it('preserves keys and values exactly as written', () => {
    expect(parseSelector('example.com/App=Web,constructor=016'), 'rule 7').toEqual([
      requirement('constructor', '=', '016'),
      requirement('example.com/App', '=', 'Web'),
    ]);
  });

  it('allows a comma after every kind of requirement', () => {
    expect(parseSelector('!a,b,c>1,d<2,e!=x,in,notin'), 'rules 6, 7 and 9').toEqual([
      requirement('a', '!'),
      requirement('b', 'exists'),
      requirement('c', 'gt', '1'),
      requirement('d', 'lt', '2'),
      requirement('e', '!=', 'x'),
      requirement('in', 'exists'),
      requirement('notin', 'exists'),
    ]);
  });

  it('treats in and notin as ordinary words where a key or value is expected', () => {
    const expectParsed = (text: string) => expect(parseSelector(text), `rule 9: ${text}`);
    expectParsed('in=notin').toEqual([requirement('in', '=', 'notin')]);
    expectParsed('notin').toEqual([requirement('notin', 'exists')]);
    expectParsed('a!=in,!in').toEqual([requirement('a', '!=', 'in'), requirement('in', '!')]);
  });

  it('parses an empty string as no requirements', () => {
    expect(parseSelector(''), "the provided parseSelector doesn't call your function here").toEqual(
      [],
    );
  });

  it('rejects a requirement that has no key', () => {
    expectSyntaxErrors('rule 10', '=a', '>1', '(a)', ',x', 'x,', 'x,,y', '!', '!,x', '!!x', '!=a');
  });

  it('rejects an unknown operator', () => {
    expectSyntaxErrors(
      'rule 10',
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
    expectSyntaxErrors('rule 10', 'x constructor', 'x constructor y', 'x toString');
  });

  it('rejects extra tokens between a requirement and the next comma', () => {
    expectSyntaxErrors('rule 10', '!x=a', '!x>1', 'x=a b', 'x==a==b', 'x===a', 'x=(a)', 'x=a!y');
  });

  it('rejects > and < without an integer', () => {
    expectSyntaxErrors('rule 10', 'x>', 'x<,y', 'x>a');
  });
}
