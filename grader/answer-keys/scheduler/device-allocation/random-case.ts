import fc from 'fast-check';
import type { Case } from './check-allocate.ts';
import {
  attributeIs,
  claim,
  deviceId,
  gpus,
  inventory,
  match,
  model,
  numaNode,
  request,
} from './objects.ts';

const requestNames = ['train', 'train-2'];
const anyModel = fc.constantFrom('a100', 'a10');
const anyGpu = fc.record({
  model: anyModel,
  numaNode: fc.constantFrom(0, 1, 0, 1, undefined),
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

const anyClaim = fc
  .tuple(
    fc.array(anyRequest, { minLength: 1, maxLength: 2 }),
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

const anyInventory = fc
  .array(anyGpu, { minLength: 4, maxLength: 7 })
  .map((all) =>
    inventory(
      [gpus(...all.map(({ isTaken: _, ...attributes }) => attributes))],
      ...all.flatMap(({ isTaken }, i) => (isTaken ? deviceId(`gpu-${i}`) : [])),
    ),
  );

/** Claims and devices that are few enough for the model's brute force. */
export const anyCase: fc.Arbitrary<Case> = fc.tuple(
  fc.array(anyClaim, { minLength: 1, maxLength: 2 }),
  anyInventory,
);
