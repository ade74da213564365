import { describe, expect, it } from 'vitest';
import { isSameCode } from './same-code.ts';
import { removeComments } from './scan-tokens.ts';

/** Writes `${` as `#{`, so that the samples needn't escape it. */
const toCode = (sample: string) => sample.replaceAll('#{', '${');
const isSame = (a: string, b: string, options = {}) => isSameCode(toCode(a), toCode(b), options);

describe('isSameCode', () => {
  it.each([
    ["f('a', 1);\n", '\uFEFFf(\r\n\t"a",\r\n\t1,\r\n)\r\n'],
    [String.raw`'it\'s "a"'`, String.raw`"it's \"a\""`],
    ['list.map((x) => x)', 'list.map(x => x)'],
    ['async (x) => x', 'async x => x'],
    ['(x) => (x ? a : b)', '(x) =>\n  x\n    ? a\n    : b'],
    ['return a && b;', 'return (\n  a &&\n  b\n);'],
    ['(a && b) || (c % d) + e', 'a && b || c % d + e'],
    ['a && (b && c)', 'a && b && c'],
    ['a ? (b ?? c) : [...(d ?? [])]', 'a ? b ?? c : [...d ?? []]'],
    ['(await a) + !(await b)', 'await a + !await b'],
    ['() => ({}) as T', '() => ({} as T)'],
    ['type T = A | B;', 'type T =\n  | A\n  | B'],
    ['type T = (A | B)[];', 'type T = (\n  | A\n  | B\n)[];'],
    ['let a: Map<A, Set<B>> = b;', 'let a: Map<\n  A,\n  Set<B>\n> = b;'],
    ['a();\n[b] = c;', 'a()\n;[b] = c'],
    ['`a#{f(b, `c#{d}`)}\n`', '`a#{f(\n  b,\n  `c#{ d }`,\n)}\r\n`'],
    ["/'/.test('a')", '/\'/.test("a")'],
    ['/**\n * A.\n */', '\t/**\r\n\t * A. \r\n\t */'],
  ])('ignores the formatting of %j', (a, b) => {
    expect(isSame(a, b)).toBe(true);
  });

  it.each([
    ['a + b * c', '(a + b) * c'],
    ['a + b * c', '((a + b)) * c'],
    ['a - b - c', 'a - (b - c)'],
    ['a ** b ** c', '(a ** b) ** c'],
    ['a || b && c', '(a || b) && c'],
    ['a ?? b > c', '(a ?? b) > c'],
    ['a >= b ?? c', 'a >= (b ?? c)'],
    ['!a === b', '!(a === b)'],
    ['a ? b : c ? d : e', '(a ? b : c) ? d : e'],
    ['await a.b', '(await a).b'],
    ['a?.b.c', '(a?.b).c'],
    ['f(a) + b', 'f(a + b)'],
    ['f<T>(a) + b', 'f<T>(a + b)'],
    ['f(a)', 'f(a)()'],
    ['f(g(a), b)', 'f(g(a, b))'],
    ['f(a, -b)', 'f(a - b)'],
    ['() => { a }', '() => ({ a })'],
    ['type T = A | B[]', 'type T = (A | B)[]'],
    ['const [a] = b', 'const [, a] = b'],
    ['a + +b', 'a++ + b'],
    ['/a b/', '/ab/'],
    ['/(a|b)c/', '/a|bc/'],
    ['/[,;]/', '/[,]/'],
    ['/a\\// && b', '/a\\// && c'],
    ["'a b'", "'a  b'"],
    ["'\"'", '"\'"'],
    ['`a\n  b`', '`a\nb`'],
    ['`a\n\nb`', '`a\nb`'],
    ['`"a"`', "`'a'`"],
    ['`#{`a b`}`', '`#{`a  b`}`'],
    ['`#{a + b * c}`', '`#{(a + b) * c}`'],
  ])('tells %j from %j', (a, b) => {
    expect(isSame(a, b, { ignoreComments: true })).toBe(false);
  });

  it('only ignores comments when asked to', () => {
    const a = "a = /'/; // It's one.";
    const b = "a = /'/; // It's two.";
    expect([isSame(a, b), isSame(a, b, { ignoreComments: true })]).toEqual([false, true]);
  });

  it('loosely matches a copy with other parentheses, comments and quotes', () => {
    expect(isSame("f((a + b) * c, 'x y')", 'f(a + b * c, `xy`) // Mine.', { loose: true })).toBe(
      true,
    );
    expect(isSame('f(a)', 'f(b)', { loose: true })).toBe(false);
  });

  it.each(['f((a', 'a))]}', "'a", '`a#{', '/* a', '/[a'])('accepts the unfinished %j', (code) => {
    expect([isSame(code, ` ${code}`), isSame(code, `b; ${code}`)]).toEqual([true, false]);
  });
});

it('removes comments, but nothing that only looks like one', () => {
  const code = toCode('/[/*]/.test(`//#{`/*` /* a */}`) / 2 // b');
  expect(removeComments(code)).toBe(toCode('/[/*]/.test(`//#{`/*`  }`) / 2  '));
});
