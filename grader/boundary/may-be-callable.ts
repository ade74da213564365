/**
 * Property names that matchers, promises, JSON and printers call implicitly on any object. A
 * learner's function under such a name could decide a comparison, so it must never reach the
 * trusted side.
 */
const implicitlyCalledNames = new Set([
  'asymmetricMatch',
  'toAsymmetricMatcher',
  '$$typeof',
  'then',
  'toJSON',
  'constructor',
  'isEqualNode',
  'inspect',
]);

/** Returns whether a learner's function may reach the trusted side under this property name. */
export function mayBeCallable(key: string): boolean {
  return !implicitlyCalledNames.has(key);
}
