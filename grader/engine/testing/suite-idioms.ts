// Ordinary ways to write a vitest suite, for suite-idioms.integration.test.ts. Each is the body of a
// `describe`, and a line that starts with `import` moves to the top of the file.

/** The two solutions differ in every export. */
export const solutions = {
  right: `
    export const limit = 3;
    export class TooLong extends Error {}
    export const double = (n: number) => 2 * n;
    export const wrap = (n: number) => ({ value: n, items: [n, n] });
    export const visit = (n: number, callback: (n: number) => void) => { callback(n); };
    export function check(n: number) { if (n < 0) throw new RangeError('negative'); }`,
  wrong: `
    export const limit = 4;
    export class TooLong {}
    export const double = (n: number) => 2 * n + 1;
    export const wrap = (n: number) => ({ value: null, items: [] });
    export const visit = () => {};
    export function check() {}`,
} as const;

type Idioms = Readonly<Record<string, string>>;

const doubles = '() => { expect(double(2)).toBe(4); }';
const passes = `it('doubles', ${doubles});`;
const fails = '() => { expect(1).toBe(2); }';
const property = 'fc.property(fc.nat(), (n) => double(n) === 2 * n)';
const later = 'Promise.resolve(double(2))';
const rejected = '(async () => check(-1))()';
const inTest = (body: string): string => `it('works', async () => {\n${body}\n});`;
const toBeEven = `expect.extend({ toBeEven: (n) => ({ pass: n % 2 === 0, message: () => 'odd' }) });`;

/** These mean the same as in vitest. */
export const supported: Idioms = {
  'it.skip': `it.skip('off', ${fails}); ${passes}`,
  'it.todo': `it.todo('later'); ${passes}`,
  'a test without a body': `${passes} it('later');`,
  'it.skipIf': `it.skipIf(true)('off', ${fails}); it.skipIf(false)('on', ${doubles});`,
  'it.runIf': `it.runIf(false)('off', ${fails}); it.runIf(true)('on', ${doubles});`,
  'it.skip.each': `it.skip.each([1, 2])('off %i', ${fails}); ${passes}`,
  'describe.skip': `describe.skip('off', () => { it('fails', ${fails}); }); ${passes}`,
  'describe.todo': `describe.todo('later'); ${passes}`,
  'the skip option': `it('off', { skip: true }, ${fails}); ${passes}`,
  'a skip that depends on an export': `it.skipIf(typeof double !== 'function')('on', ${doubles});`,
  timeouts: `it('a', { timeout: 9000 }, ${doubles}); it('b', ${doubles}, 9000);`,
  'a repeated title': `it('doubles', () => {}); ${passes} it('doubles (2)', () => {});`,
  'a repeated describe': `describe('a', () => { ${passes} }); describe('a', () => { ${passes} });`,
  'it.each with one title': `it.each([1, 2])('doubles', (n) => { expect(double(n)).toBe(n + n); });`,
  'it.each with arrays': `it.each([[1, 2], [2, 4]])('%i', (n, m) => expect(double(n)).toBe(m));`,
  'it.each with a template': `it.each\`
    n | m
    \${1} | \${2}
    \`('$n', ({ n, m }) => expect(double(n)).toBe(m));`,
  'it.for': `it.for([[1, 2]])('%i', ([n, m]) => { expect(double(n)).toBe(m); });`,
  'describe.each': `describe.each([1, 2])('%i', () => { ${passes} });`,
  hooks: `import { afterEach, beforeAll, beforeEach, test } from 'vitest';
    let n;
    beforeAll(() => { n = 1; });
    beforeEach(() => { n = double(n); });
    afterEach(() => expect(n).toBe(2));
    test('runs', () => {});`,
  'import * as solution': `import * as solution from '#exercise/fixture/notebook';
    ${inTest('expect(solution.double(2)).toBe(4);')}`,
  'import * as vitest': `import * as vitest from 'vitest';
    vitest.test('doubles', () => vitest.expect(double(2)).toBe(4));`,
  'a dynamic import': inTest(`const solution = await import('#exercise/fixture/notebook');
    expect(solution.double(2)).toBe(4);`),
  'asymmetric matchers': inTest(
    'expect(wrap(1)).toEqual({ value: expect.any(Number), items: expect.arrayContaining([1]) });',
  ),
  'a negated matcher': inTest('expect(wrap(1).value, "the value").not.toBeNull();'),
  "chai's chains": inTest('expect(wrap(1).items).to.be.an("array").that.has.lengthOf(2);'),
  'expect.extend': `${toBeEven} ${inTest('expect([double(2)]).toEqual([expect.toBeEven()]);')}`,
  'expect.extend in a test': inTest(`${toBeEven} expect(double(2)).toBeEven();`),
  'toSatisfy with an export': inTest('expect(double).toSatisfy((run) => run(2) === 4);'),
  'a global of its own': `globalThis.four = typeof window === 'undefined' ? 4 : window.four;
    ${inTest('expect(double(2)).toBe(four);')}`,
  'expect.unreachable': inTest('if (double(2) !== 4) expect.unreachable();'),
  'toThrow with a pattern': inTest('expect(() => check(-1)).toThrow(/negative/);'),
  'toThrow with a class': inTest('expect(() => check(-1)).toThrowError(RangeError);'),
  resolves: inTest(`await expect(${later}).resolves.not.toBe(5);`),
  rejects: `it('rejects', () => expect(${rejected}).rejects.toThrow('negative'));`,
  'an assertion that is awaited after a failure':
    inTest(`const done = expect(${later}).resolves.toBe(4);
    wrap(1).value.toFixed();
    await done;`),
  'a callback that resolves a promise': `it('visits', () => new Promise((done) => visit(1, done)), 1000);`,
  'a timer': inTest(`await new Promise((done) => setTimeout(done, 5)); (${doubles})();`),
  'an async forEach': inTest('[1, 2].forEach(async (n) => expect(double(n)).toBe(n + n));'),
  'fc.assert': inTest(`await fc.assert(${property}, { numRuns: 5 });`),
  'several properties at once': inTest(
    `await Promise.all([${property}, fc.property(fc.nat(), async () => {})].map((p) => fc.assert(p)));`,
  ),
  'fc.configureGlobal': `import { configureGlobal } from 'fast-check';
    configureGlobal({ numRuns: 1 });
    it('holds', () => fc.assert(${property}));`,
  'random titles': `describe('random', async () => {
    const cases = [...(await fc.sample(fc.nat(), { numRuns: 2 })), Math.random()];
    it.each(cases)('%s', (n) => expect(double(n)).toBe(n + n));
  });`,
};

// In the tables below, `// here` marks the line that the message must name.

/** vitest has these, but the grader rejects them at load. */
export const unsupported: Idioms = {
  'it.only': `it.only('doubles', ${doubles}); // here`,
  'the only option': `it('doubles', { only: true }, ${doubles}); // here`,
  'it.fails': `it.fails('is not odd', () => expect(double(2)).toBe(5)); // here`,
  'it.concurrent.each': `it.concurrent.each([1])('%i', ${doubles}); // here`,
  'the retry option': `it('doubles', { retry: 2 }, ${doubles}); // here`,
  'it.extend': `const withTwo = it.extend({ two: 2 }); // here
    withTwo('doubles', ({ two }) => expect(double(two)).toBe(4));`,
  'context.skip': `${passes}\nit('off', (context) => context.skip()); // here`,
  'vi.fn': `import { vi } from 'vitest';
    ${inTest('const spy = vi.fn(); // here\nvisit(1, spy); expect(spy).toHaveBeenCalled();')}`,
  'vi.spyOn': `import { vi } from 'vitest';
    ${inTest('vi.spyOn(console, "debug").mockRestore(); // here')} ${passes}`,
  'fake timers': `import { vi } from 'vitest';
    ${inTest('vi.useFakeTimers().useRealTimers(); // here')} ${passes}`,
  assert: `import { assert } from 'vitest';\n${inTest('assert.equal(double(2), 4); // here')}`,
  'node:assert': `import assert from 'node:assert'; // here\n${inTest('assert(double(2) === 4);')}`,
  'expect.soft': inTest('expect.soft(double(2)).toBe(4); // here'),
  'expect.assertions': inTest('expect.assertions(1); // here\nvisit(1, (n) => expect(n).toBe(1));'),
  'an inline snapshot': inTest('expect(double(2))\n.toMatchInlineSnapshot(`4`); // here'),
  'an exported constant': `import { limit } from '#exercise/fixture/notebook';
    ${inTest('expect(limit).toBe(3); // here')}`,
  "a matcher with a learner's class": `import { TooLong } from '#exercise/fixture/notebook';
    ${inTest('expect(new TooLong()).toBeInstanceOf(TooLong); // here')} ${passes}`,
  "instanceof with a learner's class": `import { TooLong } from '#exercise/fixture/notebook';
    ${inTest('expect(new TooLong() instanceof TooLong).toBe(true); // here')} ${passes}`,
};

/** No solution passes these in vitest, and the grader rejects them at load. */
export const mistakes: Idioms = {
  'a misspelled matcher': inTest('expect(double(2)).not.toEquals(5); // here'),
  'a misspelled chai property': inTest('expect(double(2)).to.be.truthy; // here'),
  'a misspelled variable': inTest('expect(duoble(2)).toBe(4); // here'),
  "Jest's globals": inTest('visit(1, jest.fn()); // here'),
  'fc.check': inTest(`expect(fc.check(${property}).failed).toBe(false); // here`),
  'an arbitrary that is gone': inTest('await fc.sample(fc.char()); // here'),
  'a destructured export that is gone': `const { char } = fc; // here\n${inTest('char();')}`,
  'an unawaited resolves': inTest(`expect(${later}).resolves.toBe(4); // here`),
  'an unawaited rejects': inTest(`expect(${rejected}).rejects.toThrow(); // here`),
  'a promise that rejects at load': `Promise.reject(new Error('no fixtures')); // here\n${passes}`,
  'an empty describe': `${passes}\ndescribe('empty', () => {}); // here`,
};

/** These only show when the test runs, so the grade is held. */
export const held: Idioms = {
  'a computed matcher': inTest(`expect(double(2))[['toBe', 'e'].join('')](4); // here`),
  'an unknown matcher whose error is caught': inTest(`const assertion = expect(double(2));
    expect(() => assertion.toBee(4)).toThrow(); // here`),
  'an unawaited resolves in a callback': inTest(
    `[4].forEach((n) => expect(${later}).resolves.toBe(n)); // here`,
  ),
  'an unawaited sample': inTest('const [n] = fc.sample(fc.nat()); // here'),
  'vi from a dynamic import': inTest(`const { vi } = await import('vitest'); // here`),
  'a dynamic import of Node': inTest(`await import('node:fs'); // here`),
  'a test inside a test': inTest(`it('inner', ${doubles}); // here`),
};

/** Returns a suite whose only group is "Group". */
export function formatSuite(idiom: string): string {
  const lines = idiom.split('\n');
  const isImport = (line: string) => line.startsWith('import ');
  return [
    "import * as fc from 'fast-check';",
    "import { describe, expect, it } from 'vitest';",
    "import { check, double, visit, wrap } from '#exercise/fixture/notebook';",
    ...lines.filter(isImport),
    "describe('Group', () => {",
    ...lines.filter((line) => !isImport(line)),
    '});',
  ].join('\n');
}
