import type { Device } from 'course/kit';
import { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import type { Budget, CelEngine } from './cel.ts';

/** The limit on both the estimated and the actual cost of a device selector. */
export const maxSelectorCost = 1_000_000;

/** Several evaluations can share a `budget`. */
export type DeviceEvaluator = (
  expression: string,
  driver: string,
  device: Device,
  budget?: Budget,
) => boolean;

/**
 * Creates a function that tests a device against a CEL selector. It loads CEL on first use, and
 * throws errors such as `no such key: model`.
 */
export function createDeviceEvaluator(loadCel: (() => CelEngine) | undefined): DeviceEvaluator {
  const compiler = new ExpressionCompiler(loadCel);
  return (expression, driver, device, budget = { left: maxSelectorCost }) =>
    compiler.compileDeviceSelector(expression).evaluate({
      variables: { device: { ...device, driver } },
      budget,
    }) === true;
}
