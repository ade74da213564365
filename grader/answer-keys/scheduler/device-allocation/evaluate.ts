import type { Evaluate } from '#exercise/scheduler/device-allocation';

/**
 * Creates an evaluator for the two forms of CEL that objects.ts writes. It uses nothing outside
 * itself, so that `runBeside` can put it in the sandbox, where a call costs no round trip.
 */
export function createEvaluate(): Evaluate {
  const evaluate: Evaluate = (expression, driver, device) => {
    if (typeof expression !== 'string' || typeof driver !== 'string' || !device?.name)
      throw new TypeError(
        'evaluate takes selector.cel.expression, candidate.driver and candidate.device',
      );
    const [, domain, name, literal] =
      /^device\.(?:driver|attributes\['(.+)'\]\.(\w+)) == '?([^']+)'?$/.exec(expression) ?? [];
    if (!literal)
      throw new Error(`evaluate takes one selector's expression, but got: ${expression}`);
    if (!name) return driver === literal;
    const attribute = domain === driver ? device.attributes?.[name] : undefined;
    if (!attribute) throw new Error(`no such key: ${name}`);
    return String(attribute.int ?? attribute.string) === literal;
  };
  // Failures show the function's name, which bundling would change.
  return Object.defineProperty(evaluate, 'name', { value: 'evaluate' });
}
