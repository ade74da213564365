import type { Device } from 'course/kit';
import { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import type { CelEngine } from './cel.ts';

/** The limit on both the estimated and the actual cost of a device selector. */
export const maxSelectorCost = 1_000_000;

/**
 * Creates a function that tests a device against a CEL selector. It loads CEL on first use, and
 * throws errors such as `no such key: model`.
 */
export function createDeviceEvaluator(
  loadCel: (() => CelEngine) | undefined,
): (expression: string, driver: string, device: Device) => boolean {
  const compiler = new ExpressionCompiler(loadCel);
  return (expression, driver, device) =>
    compiler.compileDeviceSelector(expression).evaluate({
      variables: { device: { ...device, driver } },
      budget: { left: maxSelectorCost },
    }) === true;
}
