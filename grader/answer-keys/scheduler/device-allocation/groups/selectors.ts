import type { DeviceClass, DeviceSelector } from 'course/kit';
import { expect, it } from 'vitest';
import { type Candidate, type Evaluate, isSelectable } from '#exercise/scheduler/device-allocation';
import { copyBack } from '#suite';
import { BrokenRule } from '../broken-rule.ts';
import { createEvaluate } from '../evaluate.ts';
import {
  anyClass,
  attributeIs,
  device,
  deviceClass,
  driverIs,
  gpuClass,
  gpuDriver,
  nicClass,
  nicDriver,
  request,
} from '../objects.ts';

const evaluate = createEvaluate();
const gpu: Candidate = {
  driver: gpuDriver,
  pool: 'n1',
  device: device('gpu-0', { model: 'a100' }),
};
const nic: Candidate = { driver: nicDriver, pool: 'n1', device: device('nic-0') };
const [isGpu, isA100, isT4] = [
  driverIs(gpuDriver),
  attributeIs('model', 'a100'),
  attributeIs('model', 't4'),
];

/** Tests `isSelectable` (rules 3 and 4). */
export function testSelectors(): void {
  it("applies the class's selector (rule 3)", () => {
    expect(
      isSelectable(gpu, request('gpus', 1), [gpuClass], evaluate),
      "The device passes the class's only selector, and the request has none",
    ).toBe(true);
    expect(
      isSelectable(nic, request('gpus', 1), [gpuClass], evaluate),
      'The class selects the GPU driver, but the device is a network card',
    ).toBe(false);
  });

  it('uses only the class that the request names (rule 3)', () => {
    const classes = [deviceClass('gpu-t4', isT4), gpuClass, nicClass];
    expect(
      isSelectable(gpu, request('gpus', 1), classes, evaluate),
      'The request names the class gpu, which the device passes. It would fail the other two classes',
    ).toBe(true);
    expect(
      isSelectable(gpu, request('link', 1, 'nic'), classes, evaluate),
      'The request names the class nic, but the device is a GPU',
    ).toBe(false);
  });

  it("applies the request's selector too (rule 3)", () => {
    expect(
      isSelectable(gpu, request('gpus', 1, 'gpu', isT4), [gpuClass], evaluate),
      "The device passes the class's selector, but it's an a100, and the request selects t4",
    ).toBe(false);
    expect(
      isSelectable(gpu, request('gpus', 1, 'gpu', isA100), [gpuClass], evaluate),
      "The device passes both the class's selector and the request's",
    ).toBe(true);
  });

  it('accepts any device if there are no selectors (rule 3)', () => {
    expect(
      isSelectable(nic, request('link', 1, 'any'), [anyClass], evaluate),
      'Neither the class nor the request has selectors',
    ).toBe(true);
  });

  it('requires every selector in a list (rule 3)', () => {
    expect(
      isSelectable(gpu, request('gpus', 1, 'any', isGpu, isT4), [anyClass], evaluate),
      "The device passes only the first of the request's two selectors",
    ).toBe(false);
    expect(
      isSelectable(gpu, request('gpus', 1, 't4'), [deviceClass('t4', isGpu, isT4)], evaluate),
      "The device passes only the first of the class's two selectors",
    ).toBe(false);
    expect(
      isSelectable(gpu, request('gpus', 1, 'any', isGpu, isA100), [anyClass], evaluate),
      "The device passes both of the request's selectors, and the class has none",
    ).toBe(true);
  });

  it("doesn't run the request's selectors on a device of another class (rule 4)", () => {
    expectStopsEarly(gpuClass, isA100);
  });

  it('stops at the first false selector in a list (rule 4)', () => {
    expectStopsEarly(anyClass, isGpu, isA100);
    expectStopsEarly(deviceClass('a100', isGpu, isA100));
  });

  it("doesn't catch an error from evaluate (rule 4)", () => {
    const misspelled = request('gpus', 1, 'gpu', attributeIs('modle', 'a100'));
    expect(
      () => isSelectable(gpu, misspelled, [gpuClass], evaluate),
      'The request\'s selector reads an attribute that the device lacks, so evaluate throws "no such key"',
    ).toThrow('no such key');
  });

  it("doesn't modify the class or the request", () => {
    const args = [gpu, request('gpus', 1, 'gpu', isA100), [gpuClass]];
    expect(
      copyBack(isSelectable, ...args, evaluate).args.slice(0, 3),
      'Compared: the arguments before and after the call',
    ).toEqual(args);
  });
}

/** A network card has no model, so only the selector for the driver may run on it. */
function expectStopsEarly(ofClass: DeviceClass, ...selectors: DeviceSelector[]): void {
  let readsModel = false;
  const spy: Evaluate = (expression) => {
    readsModel ||= expression !== isGpu.cel.expression;
    return false;
  };
  Object.defineProperty(spy, 'name', { value: evaluate.name });
  const selectable = isSelectable(
    nic,
    request('gpus', 1, ofClass.metadata?.name, ...selectors),
    [ofClass],
    spy,
  );
  if (readsModel)
    throw new BrokenRule(
      "Rule 4: isSelectable evaluated the selector for the model, which is an error in a cluster, because nic-0 has no model. The selector for the driver comes first, and it's false.",
    );
  expect(selectable, 'The device fails the first selector').toBe(false);
}
