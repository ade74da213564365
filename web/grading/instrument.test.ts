import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { expect, it } from 'vitest';
import { stripTypes } from './type-stripper.ts';

const compile = (body: string) =>
  stripTypes(`function main() {\n${body}\n}`, { sourcefile: 'a.ts' });

it.each([
  ['return f(g());', 'return [f(g())][0];'],
  ['return a?.b.c() /* done */', 'return [a?.b.c()][0]; /* done */'],
  ['return f() ? g() : (h(), i`x`);', 'return f() ? [g()][0] : (h(), [i`x`][0]);'],
  ['return f() ?? g();', 'return f() ?? [g()][0];'],
  ['return f(async (a = g()) => h(a));', 'return [f(async (a = g()) => [h(a)][0])][0];'],
  ['for (;;) return(f)();', 'for (;;) if(__inTime());else  return[(f)()][0];'],
])('prevents the tail call in %s', async (body, expected) => {
  expect((await compile(body)).code).toContain(expected);
});

it.each(['return 1 + f();', 'return f().x;', 'return new F();'])(
  'leaves %j alone',
  async (body) => {
    expect((await compile(body)).code).toContain(body);
  },
);

it('leaves a call on the line after `return` alone', async () => {
  expect((await compile('return\nf();')).code).toContain('return;\nf();');
});

it('maps columns back to the source', async () => {
  const body = 'for (;;) return f(() => g(), last);';
  const { code, map } = await compile(body);
  const position = { line: 3, column: code.split('\n')[2]!.indexOf('last') };
  expect(originalPositionFor(new TraceMap(map), position)).toMatchObject({
    line: 2,
    column: body.indexOf('last'),
  });
});
