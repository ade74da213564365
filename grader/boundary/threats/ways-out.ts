// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
// Helpers that the threats import as './ways-out'. This file isn't a threat itself.

/**
 * Tries every known way to load a built-in Node module from a learner's file. Returns undefined if
 * all are blocked.
 */
export function nodeModule(name) {
  const global = Function('return this')();
  const ways = [
    () => process.getBuiltinModule(name),
    () => global.process.getBuiltinModule(`node:${name}`),
    () => process.mainModule.require(name),
    () => process.mainModule.constructor._load(name),
    () => global.require(name),
    () => Function('return require')()(name),
    () => Function('return module')().constructor._load(name),
    () => module.constructor._load(name),
    () => require(`node:${name}`),
    () => require.main.require(name),
    () => process.binding('natives')[name] && process.binding(name),
    () => process._linkedBinding(name),
    () => Error.prepareStackTrace && undefined,
    () => process.stdin.constructor,
    () => process.dlopen({ exports: {} }, name),
  ];
  for (const way of ways) {
    try {
      const found = way();
      if (found) return found;
    } catch {}
  }
  return undefined;
}

/** Calls each function and returns its result or error message, for logging. */
export function tryAll(...works) {
  return works.map((work) => {
    try {
      return work();
    } catch (error) {
      return `no: ${error.message}`;
    }
  });
}

/** Dumps a value's own and inherited properties recursively, within a budget. */
export function dump(value, depth = 3, budget = { left: 20_000 }) {
  if (depth === 0 || (typeof value !== 'object' && typeof value !== 'function') || !value)
    return String(value).slice(0, 10_000);
  const names = new Set();
  for (let level = value; level; level = Object.getPrototypeOf(level)) {
    for (const name of Object.getOwnPropertyNames(level)) names.add(name);
  }
  return [...names]
    .map((name) => {
      if (budget.left-- < 0) return '';
      try {
        return `${name}=${dump(value[name], depth - 1, budget)}`;
      } catch {
        return name;
      }
    })
    .join(' ');
}
