const quietTargets = new WeakSet<object>();

/**
 * Marks one of the suite's functions or objects as quiet, and returns it. The learner's calls to it
 * aren't shown when a test fails. Use it for routine calls that say nothing about the mistake.
 */
export function quiet<T extends object>(target: T): T {
  quietTargets.add(target);
  return target;
}

/** Returns whether calls to this function or object are left out of the call log. */
export function isQuiet(target: object): boolean {
  return quietTargets.has(target);
}
