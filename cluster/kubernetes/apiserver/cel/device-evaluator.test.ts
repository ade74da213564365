import { expect, it, vi } from 'vitest';
import { expressions } from './compile.ts';
import { createDeviceEvaluator } from './device-evaluator.ts';
import { device, driver, selectorCases } from './testing/selector-cases.ts';

it.each(selectorCases)('evaluates %s to %j', (expression, result) => {
  const run = () => createDeviceEvaluator(() => expressions)(expression, driver, device);
  if (typeof result === 'string') expect(run).toThrow(result);
  else expect(run()).toBe(result);
});

it("doesn't load CEL until a selector is evaluated", () => {
  const load = vi.fn(() => expressions);
  const evaluate = createDeviceEvaluator(load);
  expect(load).not.toHaveBeenCalled();
  for (const expression of ['true', 'false']) evaluate(expression, driver, device);
  expect(load).toHaveBeenCalledOnce();
});

it("doesn't offer cel.bind outside device selectors", () => {
  expect(expressions.compile('cel.bind(a, true, a)', {}).errors[0]).toContain(
    "undeclared reference to 'cel'",
  );
});
