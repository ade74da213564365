import { type FieldError, InvalidSelectorError, SelectorSyntaxError } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { unreadable, written } from '../random-selectors.ts';
import { formatSelector, fromLabelSelector, parseSelector } from '../reference.ts';
import { requirement } from '../requirement.ts';

// What the kit gives. The suite tests only what learners write.

describe('Texts', () => {
  const keysOf = (text: string) => parseSelector(text).map(({ key }) => key);

  const refused = (...texts: string[]) => {
    for (const text of texts)
      expect(() => parseSelector(text), JSON.stringify(text)).toThrow(
        expect.objectContaining({ name: 'SelectorSyntaxError', text }),
      );
  };

  it('a text of nothing but blanks has no requirements', () => {
    for (const text of ['', ' ', ' \t\r\n'])
      expect(parseSelector(text), JSON.stringify(text)).toEqual([]);
  });

  it('blanks around signs and commas mean nothing', () => {
    expect(parseSelector(' a = 1 ,\t! b ,\r\nc != , d\n')).toEqual([
      requirement('a', '=', '1'),
      requirement('b', '!'),
      requirement('c', '!=', ''),
      requirement('d', 'exists'),
    ]);
    refused('a\u00a0', '\u00a0', 'a\vb', 'x in (a\u00a0,b)', 'x = a\f', 'a\u2003in (b)');
  });

  it('the result is sorted by key, capitals first; those on one key keep their order', () => {
    expect(keysOf('b=1,a=2,C=3,a.b/c,a-b')).toEqual(['C', 'a', 'a-b', 'a.b/c', 'b']);
    expect(parseSelector('b,a=2,a!=1,a')).toEqual([
      requirement('a', '=', '2'),
      requirement('a', '!=', '1'),
      requirement('a', 'exists'),
      requirement('b', 'exists'),
    ]);
  });

  it('the error quotes the whole text as given, blanks around it included', () => {
    refused('  x,  ', '\tx in a\n');
  });

  it('a key must be a legal label key', () => {
    refused('-x', 'x/y/z', '/x=a', 'x/', '!x.', 'Prefix/x', 'x~ in (a)', 'x=a||y=b');
    refused('k'.repeat(64), `${'k'.repeat(254)}/x`);
    expect(keysOf(`${'k'.repeat(253)}/x`)).toEqual([`${'k'.repeat(253)}/x`]);
  });

  it('every value must be a legal label value', () => {
    refused('x=-a', 'x=a/b', 'x!=a.', 'x==*', 'x in (a,-b)', 'x notin (b_,a)', 'x="a"');
    refused(`x=${'v'.repeat(64)}`);
  });

  it('> and < take only an integer of 64 bits', () => {
    refused('x>a', 'x<', 'x>,y', 'x>1.0', 'x<-1', 'x>0x8', 'x>1e1', 'x<9223372036854775808');
    expect(keysOf('x<9223372036854775807')).toEqual(['x']);
  });

  it('one flaw makes a text unreadable, whatever stands before it', () => {
    const property = fc.property(unreadable, (text) => {
      expect(() => parseSelector(text)).toThrow(SelectorSyntaxError);
    });
    fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

describe('Selector objects', () => {
  const expressions = (...list: [key: string, operator: string, ...values: string[]][]) => ({
    matchExpressions: list.map(([key, operator, ...values]) => ({ key, operator, values })),
  });
  const errorsOf = (selector: Parameters<typeof fromLabelSelector>[0]): readonly FieldError[] => {
    try {
      fromLabelSelector(selector);
      return [];
    } catch (error) {
      if (error instanceof InvalidSelectorError) return error.errors;
      throw error;
    }
  };

  it('In and NotIn need values, Exists and DoesNotExist take none', () => {
    for (const operator of ['In', 'NotIn'])
      for (const selector of [
        expressions(['app', operator]),
        { matchExpressions: [{ key: 'app', operator }] },
      ])
        expect(errorsOf(selector)).toMatchObject([{ field: 'matchExpressions[0].values' }]);
    for (const operator of ['Exists', 'DoesNotExist'])
      expect(errorsOf(expressions(['app', operator, 'a']))).toMatchObject([
        { field: 'matchExpressions[0].values' },
      ]);
  });

  it('every malformed entry is named, by its first bad part, and why', () => {
    const selector = {
      matchLabels: { 'two words': 'a', app: 'web', tier: '-1' },
      ...expressions(
        ['two words', 'Equals'],
        ['app', 'In', 'web'],
        ['two words', 'In'],
        ['app', 'NotIn', 'a', '-1'],
      ),
    };
    const because = expect.stringMatching(/\S/);
    const invalid = (field: string) => ({ type: 'FieldValueInvalid', field, detail: because });
    expect(errorsOf(selector)).toEqual([
      invalid('matchLabels'),
      invalid('matchLabels'),
      {
        type: 'FieldValueNotSupported',
        field: 'matchExpressions[0].operator',
        badValue: 'Equals',
        detail: because,
      },
      invalid('matchExpressions[2].key'),
      invalid('matchExpressions[3].values'),
    ]);
  });
});

describe('Writing', () => {
  it('no requirements are the empty text', () => {
    expect(formatSelector([])).toBe('');
  });

  it('every operator is written as it is read', () => {
    for (const text of ['a=1', 'b==1', 'c!=1', 'd in (x)', 'e notin (x)', 'f', '!g', 'h>1', 'i<1'])
      expect(formatSelector(parseSelector(text)), text).toBe(text);
  });

  it('commas without blanks stand between requirements, which keep their order', () => {
    const requirements = [requirement('b', '=', '1'), requirement('a', '!')];
    expect(formatSelector(requirements)).toBe('b=1,!a');
  });

  it('an empty value is written as nothing', () => {
    expect(formatSelector([requirement('x', '!=', '')])).toBe('x!=');
    expect(formatSelector([requirement('x', 'in', '')])).toBe('x in ()');
    expect(formatSelector([requirement('x', 'notin', 'a', '')])).toBe('x notin (,a)');
  });

  it('the values of a set are sorted, in the text and not in what was given', () => {
    const requirements = [requirement('x', 'in', 'b', 'a', 'C')];
    expect(formatSelector(requirements)).toBe('x in (C,a,b)');
    expect(requirements).toEqual([requirement('x', 'in', 'b', 'a', 'C')]);
  });

  it('what is written is read back as the same requirements', () => {
    const property = fc.property(written, ({ requirements }) => {
      expect(parseSelector(formatSelector(requirements))).toEqual(requirements);
    });
    fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
