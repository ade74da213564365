type Methods = Record<string | symbol, unknown>;

interface Method {
  readonly owner: Methods;
  readonly name: string | symbol;
  readonly value: unknown;
}

const builtins: readonly Method[] = [Array.prototype, Map.prototype, Set.prototype, Object].flatMap(
  (owner) =>
    Reflect.ownKeys(owner).flatMap((name) => {
      const { value } = Object.getOwnPropertyDescriptor(owner, name)!;
      return typeof value === 'function'
        ? [{ owner: owner as unknown as Methods, name, value }]
        : [];
    }),
);

/**
 * Runs suite code with the built-in collection methods restored. Tests that count the learner's
 * operations patch these methods, and in a shared realm they'd count the suite's too. That's also
 * why this function uses only an indexed loop while they're patched.
 */
export function withBuiltinMethods<T>(work: () => T): T {
  const replaced: Method[] = [];
  for (let i = 0; i < builtins.length; i++) {
    const { owner, name, value } = builtins[i]!;
    if (owner[name] === value) continue;
    replaced[replaced.length] = { owner, name, value: owner[name] };
    owner[name] = value;
  }
  try {
    return work();
  } finally {
    for (const { owner, name, value } of replaced) owner[name] = value;
  }
}
