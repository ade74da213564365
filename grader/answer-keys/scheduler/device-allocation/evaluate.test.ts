import { expect, it } from 'vitest';
import type { Evaluate } from '#exercise/scheduler/device-allocation';
import { expressions } from '../../../../cluster/kubernetes/apiserver/cel/compile.ts';
import { createDeviceEvaluator } from '../../../../cluster/kubernetes/apiserver/cel/device-evaluator.ts';
import { createEvaluate } from './evaluate.ts';
import { attributeIs, device, driverIs, gpuDriver, nicDriver } from './objects.ts';

const devices = [device('a'), device('b', { model: 'a10' }), device('c', { model: 'a100' })];

function listOutcomes(evaluate: Evaluate, expression: string): (boolean | string)[] {
  return [gpuDriver, nicDriver].flatMap((driver) =>
    devices.map((each) => {
      try {
        return evaluate(expression, driver, each);
      } catch (error) {
        return (error as Error).message;
      }
    }),
  );
}

it.each([driverIs(gpuDriver), attributeIs('model', 'a10')])(
  "the suite evaluates $cel.expression as the cluster's CEL does",
  ({ cel }) => {
    const expected = listOutcomes(
      createDeviceEvaluator(() => expressions),
      cel.expression,
    );
    expect(expected).toContain(true);
    expect(listOutcomes(createEvaluate(), cel.expression)).toEqual(expected);
  },
);
