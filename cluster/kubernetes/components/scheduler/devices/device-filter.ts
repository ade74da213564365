import type { Device, DeviceClass, DeviceSelector, ExactDeviceRequest } from 'course/kit';
import type { DeviceEvaluator } from '../../../apiserver/cel/device-evaluator.ts';
import type { Evaluate } from './call-allocator.ts';
import type { PooledDevice } from './pools.ts';
import { AllocationError, type SearchBudget } from './search.ts';

const stepsPerEvaluation = 20;

/** Evaluates selectors once per device, and keeps their errors away from the exercise's code. */
export class DeviceFilter {
  readonly #classes: readonly DeviceClass[];
  readonly #evaluate: DeviceEvaluator;
  readonly #budget: SearchBudget;
  readonly #results = new Map<Device, Map<string, boolean | Error>>();
  /** A selector's error that only matters if no allocation is found without its device. */
  deferredError: AllocationError | undefined;

  constructor(classes: readonly DeviceClass[], evaluate: DeviceEvaluator, budget: SearchBudget) {
    this.#classes = classes;
    this.#evaluate = evaluate;
    this.#budget = budget;
  }

  /** Like `evaluate`, but a selector that fails doesn't match. */
  readonly matches: Evaluate = (expression, driver, device) =>
    this.#run(expression, driver, device) === true;

  /**
   * Returns the devices that pass a request's selectors and those of its class. Upstream stops
   * looking once it has enough devices, so an error is only thrown before that point.
   */
  select(
    claim: string,
    request: ExactDeviceRequest,
    devices: readonly PooledDevice[],
  ): PooledDevice[] {
    const { deviceClassName, selectors, allocationMode, count = 1 } = request;
    const deviceClass = this.#classes.find(({ metadata }) => metadata?.name === deviceClassName);
    if (!deviceClass) throw new AllocationError(`device class ${deviceClassName} does not exist`);
    const selected: PooledDevice[] = [];
    for (const device of devices) {
      const ofClass = this.#test(device, `class ${deviceClassName}`, deviceClass.spec?.selectors);
      const result = ofClass === true ? this.#test(device, `claim ${claim}`, selectors) : ofClass;
      if (result === true) selected.push(device);
      if (typeof result === 'boolean') continue;
      if (allocationMode === 'All' || selected.length < count) throw new AllocationError(result);
      this.deferredError ??= new AllocationError(result);
    }
    return selected;
  }

  /** Returns whether the device passes, or an error message. */
  #test(
    { id, device }: PooledDevice,
    owner: string,
    selectors: readonly DeviceSelector[] = [],
  ): boolean | string {
    this.#budget.spend(1 + selectors.length);
    for (const [index, { cel }] of selectors.entries()) {
      const result = this.#run(cel.expression, id.driver, device);
      if (result !== true)
        return result && `${owner}: selector #${index}: CEL runtime error: ${result.message}`;
    }
    return true;
  }

  #run(expression: string, driver: string, device: Device): boolean | Error {
    const results = this.#results.get(device) ?? new Map<string, boolean | Error>();
    this.#results.set(device, results);
    if (results.has(expression)) return results.get(expression)!;
    try {
      results.set(expression, this.#evaluate(expression, driver, device, this.#budget));
    } catch (error) {
      results.set(expression, error as Error);
    }
    this.#budget.spend(stepsPerEvaluation);
    return results.get(expression)!;
  }
}
