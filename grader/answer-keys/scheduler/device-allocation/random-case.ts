import * as fc from 'fast-check';
import type { Claim } from '#exercise/scheduler/device-allocation';
import type { Case } from './check-allocate.ts';
import {
  attributeIs,
  claim,
  deviceId,
  gpuDriver,
  gpus,
  inPool,
  inventory,
  match,
  model,
  numaNode,
  request,
} from './objects.ts';

const requestNames = ['train', 'train-2', 'test'];
const pools = ['n1', 'rack'];
const anyModel = fc.constantFrom('a100', 'a10');
const anyGpu = fc.record({
  model: anyModel,
  numaNode: fc.constantFrom(0, 1, 0, 1, undefined),
  pool: fc.constantFrom(...pools),
  isTaken: fc.nat(7).map((n) => n === 7),
});
const anyRequest = fc.record({
  count: fc.integer({ min: 1, max: 2 }),
  selectors: fc.array(
    anyModel.map((name) => attributeIs('model', name)),
    { maxLength: 1 },
  ),
});
const anyConstraint = fc.tuple(fc.constantFrom(numaNode, model), fc.subarray(requestNames));

function anyClaim(minRequests: number, maxRequests: number): fc.Arbitrary<Claim> {
  return fc
    .tuple(
      fc.array(anyRequest, { minLength: minRequests, maxLength: maxRequests }),
      fc.array(anyConstraint, { maxLength: 2 }),
    )
    .map(([requests, constraints]) => {
      const exists = (name: string): boolean => requestNames.indexOf(name) < requests.length;
      return claim(
        requests.map(({ count, selectors }, i) =>
          request(requestNames[i]!, count, 'gpu', ...selectors),
        ),
        ...constraints.map(([attribute, names]) => match(attribute, ...names.filter(exists))),
      );
    });
}

const anyInventory = fc.array(anyGpu, { minLength: 4, maxLength: 7 }).map((all) => {
  const byPool = pools.map((pool) => [pool, all.filter((gpu) => gpu.pool === pool)] as const);
  return inventory(
    byPool.map(([pool, members]) =>
      inPool(pool, gpus(...members.map((gpu) => ({ model: gpu.model, numaNode: gpu.numaNode })))),
    ),
    ...byPool.flatMap(([pool, members]) =>
      members.flatMap(({ isTaken }, i) => (isTaken ? deviceId(`gpu-${i}`, gpuDriver, pool) : [])),
    ),
  );
});

/** Claims and devices that are few enough for the model's brute force. */
export const anyCase: fc.Arbitrary<Case> = fc.tuple(
  fc.oneof(
    fc.array(anyClaim(1, 2), { minLength: 1, maxLength: 2 }),
    // With three requests, a constraint can skip the middle one.
    fc.tuple(anyClaim(3, 3)),
  ),
  anyInventory,
);
