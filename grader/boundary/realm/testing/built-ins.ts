/** TypeScript expressions with features beyond ES2023 that a workspace declares. */
export const portableExpressions: readonly string[] = [
  "Object.groupBy([1], () => 'odd').odd?.length",
  "Map.groupBy([1], () => 'odd').get('odd')",
  'new Set([1]).union(new Set([2])).isSubsetOf(new Set())',
  'new Map<string, number[]>().getOrInsert("a", []).push(1)',
  'new WeakMap<object, number>().getOrInsertComputed({}, () => 1)',
  'new Map([[1, 2]]).values().filter((n) => n > 1).take(1).toArray()',
  'Iterator.from([1]).reduce((a, b) => a + b)',
  'Array.fromAsync([1])',
  'Error.isError(1)',
  'Promise.withResolvers<number>().resolve(1)',
  'Promise.try(() => 1)',
  "RegExp.escape('a.b')",
  "'a'.isWellFormed()",
  '/a/.unicodeSets',
  '(() => { using lock = { [Symbol.dispose]() {} }; return lock; })()',
  "atob(btoa('a'))",
  "new TextDecoder('utf-8', { fatal: true }).decode(new TextEncoder().encode('a'))",
  "new URL('/a?b=c', 'http://host:1').host.length",
  "[...new URLSearchParams({ a: 'b' }).keys()]",
];

/** Expressions that a workspace doesn't declare, because some browsers or the sandbox lack them. */
export const unportableExpressions: readonly string[] = [
  'new ArrayBuffer(1).transfer()',
  'new DisposableStack()',
  'new Float16Array(1)',
  'new Uint8Array(1).toHex()',
  'Temporal.Now.instant()',
  "fetch('/')",
  'setTimeout(() => {})',
];
