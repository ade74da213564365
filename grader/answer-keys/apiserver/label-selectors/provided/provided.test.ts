import { type FieldError, InvalidSelectorError, SelectorSyntaxError } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyInvalidSelector, anySelector } from '../random-selectors.ts';
import { formatSelector, fromLabelSelector, parseSelector } from '../reference.ts';
import { requirement } from '../requirement.ts';

// Tests the code that the kit provides. The hidden suite covers only what learners write.

describe('Parsing', () => {
  const keysOf = (text: string) => parseSelector(text).map(({ key }) => key);

  const expectRejected = (...texts: string[]) => {
    for (const text of texts)
      expect(() => parseSelector(text), JSON.stringify(text)).toThrow(
        expect.objectContaining({ name: 'SelectorSyntaxError', text }),
      );
  };

  it('parses a whitespace-only string as no requirements', () => {
    for (const text of ['', ' ', ' \t\r\n'])
      expect(parseSelector(text), JSON.stringify(text)).toEqual([]);
  });

  it('ignores spaces, tabs and newlines between tokens, but rejects other whitespace', () => {
    expect(parseSelector(' a = 1 ,\t! b ,\r\nc != , d\n')).toEqual([
      requirement('a', '=', '1'),
      requirement('b', '!'),
      requirement('c', '!=', ''),
      requirement('d', 'exists'),
    ]);
    expectRejected('a\u00a0', '\u00a0', 'a\vb', 'x in (a\u00a0,b)', 'x = a\f', 'a\u2003in (b)');
  });

  it('sorts requirements by key, uppercase first, keeping the order for equal keys', () => {
    expect(keysOf('b=1,a=2,C=3,a.b/c,a-b')).toEqual(['C', 'a', 'a-b', 'a.b/c', 'b']);
    expect(parseSelector('b,a=2,a!=1,a')).toEqual([
      requirement('a', '=', '2'),
      requirement('a', '!=', '1'),
      requirement('a', 'exists'),
      requirement('b', 'exists'),
    ]);
  });

  it('quotes the whole input in the error, including surrounding whitespace', () => {
    expectRejected('  x,  ', '\tx in a\n');
  });

  it('rejects an invalid label key', () => {
    expectRejected('-x', 'x/y/z', '/x=a', 'x/', '!x.', 'Prefix/x', 'x~ in (a)', 'x=a||y=b');
    expectRejected('k'.repeat(64), `${'k'.repeat(254)}/x`);
    expect(keysOf(`${'k'.repeat(253)}/x`)).toEqual([`${'k'.repeat(253)}/x`]);
  });

  it('rejects an invalid label value', () => {
    expectRejected('x=-a', 'x=a/b', 'x!=a.', 'x==*', 'x in (a,-b)', 'x notin (b_,a)', 'x="a"');
    expectRejected(`x=${'v'.repeat(64)}`);
  });

  it('requires a 64-bit integer after > and <', () => {
    expectRejected('x>a', 'x<', 'x>,y', 'x>1.0', 'x<-1', 'x>0x8', 'x>1e1', 'x<9223372036854775808');
    expect(keysOf('x<9223372036854775807')).toEqual(['x']);
  });

  it('rejects a syntax error after any valid prefix', async () => {
    const property = fc.property(anyInvalidSelector, (text) => {
      expect(() => parseSelector(text)).toThrow(SelectorSyntaxError);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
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

  it('requires values for In and NotIn, and forbids them for Exists and DoesNotExist', () => {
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

  it('reports the first invalid field of every malformed entry, with a reason', () => {
    const selector = {
      matchLabels: { 'two words': 'a', app: 'web', tier: '-1' },
      ...expressions(
        ['two words', 'Equals'],
        ['app', 'In', 'web'],
        ['two words', 'In'],
        ['app', 'NotIn', 'a', '-1'],
      ),
    };
    const anyReason = expect.stringMatching(/\S/);
    const invalid = (field: string) => ({ type: 'FieldValueInvalid', field, detail: anyReason });
    expect(errorsOf(selector)).toEqual([
      invalid('matchLabels'),
      invalid('matchLabels'),
      {
        type: 'FieldValueNotSupported',
        field: 'matchExpressions[0].operator',
        badValue: 'Equals',
        detail: anyReason,
      },
      invalid('matchExpressions[2].key'),
      invalid('matchExpressions[3].values'),
    ]);
  });
});

describe('Formatting', () => {
  it('formats no requirements as an empty string', () => {
    expect(formatSelector([])).toBe('');
  });

  it("formats every operator the way it's parsed", () => {
    for (const text of ['a=1', 'b==1', 'c!=1', 'd in (x)', 'e notin (x)', 'f', '!g', 'h>1', 'i<1'])
      expect(formatSelector(parseSelector(text)), text).toBe(text);
  });

  it('joins requirements with commas, in their original order', () => {
    const requirements = [requirement('b', '=', '1'), requirement('a', '!')];
    expect(formatSelector(requirements)).toBe('b=1,!a');
  });

  it('formats an empty value as an empty string', () => {
    expect(formatSelector([requirement('x', '!=', '')])).toBe('x!=');
    expect(formatSelector([requirement('x', 'in', '')])).toBe('x in ()');
    expect(formatSelector([requirement('x', 'notin', 'a', '')])).toBe('x notin (,a)');
  });

  it('sorts the values of a set without modifying the input', () => {
    const requirements = [requirement('x', 'in', 'b', 'a', 'C')];
    expect(formatSelector(requirements)).toBe('x in (C,a,b)');
    expect(requirements).toEqual([requirement('x', 'in', 'b', 'a', 'C')]);
  });

  it('round-trips random requirements through formatting and parsing', async () => {
    const property = fc.property(anySelector, ({ requirements }) => {
      expect(parseSelector(formatSelector(requirements))).toEqual(requirements);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
