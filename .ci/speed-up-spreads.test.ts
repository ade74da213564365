import { expect, it } from 'vitest';
import { speedUpSpreads } from './speed-up-spreads.ts';

const forNode20 = (code: string) => speedUpSpreads(code, '20.19.0');

it('begins a literal with an empty spread, and spreads the values that follow', () => {
  expect(forNode20('x = { ...a, b, c: 1, ...d,\n[e]: 2 }')).toBe(
    'x = { ...null,...a, ...{b, c: 1}, ...d,\n...{[e]: 2} }',
  );
});

it.each([
  'x = { ...a }',
  'x = { b, ...a }',
  'x = { ...a, __proto__: b }',
  'x = { ...a, "__proto__": b }',
  'x = { ...a, get b() {} }',
  'x = { ...a, b() {} }',
  'const { ...rest } = a',
  'x = ["{ ...a, b }", `{ ...a, b }`, /{...a, b}/] // { ...a, b }',
])('leaves %s as it is', (code) => {
  expect(forNode20(code)).toBe(code);
});

it('leaves all as it is for later versions of Node', () => {
  expect(speedUpSpreads('x = { ...a, b }', '22.0.0')).toBe('x = { ...a, b }');
});

it.each([
  '{ ...a, z: "ä😀", y: { ...a, x: { ...a, b: 3 } } }',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: it is code
  '{ ...a, t: `${(1, 2)},${JSON.stringify({ ...a, b: 1 })}}`, r: String(/[,}]/), /* , */ }',
  '{ ...a, b: undefined, ...null, c: (1, 2) }',
  '{ ...JSON.parse(\'{ "__proto__": 1 }\'), c: 3 }',
])('%s stays the same object', (literal) => {
  const describeMade = (code: string) => {
    const made = new Function('a', `let x; ${code}; return x`)({ a: 1, b: 2 });
    const properties = Object.entries(Object.getOwnPropertyDescriptors(made));
    return JSON.stringify([properties, Object.getPrototypeOf(made)]);
  };
  const code = `x = ${literal}`;
  expect(forNode20(code)).not.toBe(code);
  expect(describeMade(forNode20(code))).toBe(describeMade(code));
});
