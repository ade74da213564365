import { expect, it } from 'vitest';
import {
  allocate,
  type Claim,
  type Evaluate,
  type Inventory,
} from '#exercise/scheduler/device-allocation';
import { advise, attachCalls, callAll, runBeside } from '#suite';
import { BrokenRule } from '../broken-rule.ts';
import { type Case, checkAllocate } from '../check-allocate.ts';
import { createEvaluate } from '../evaluate.ts';
import { formatCall } from '../format.ts';
import {
  claim,
  gpus,
  gpusOn,
  inventory,
  match,
  nics,
  numaNode,
  pcieRoot,
  request,
} from '../objects.ts';

/** How often a search may read attributes. Each is several times what a plain, correct one needs. */
const maxReads = { small: 15_000, large: 2_000_000 } as const;
const sameNuma = match(numaNode);
const everyOrder =
  'Once it has tried gpu-1 with gpu-2, it must not try gpu-2 with gpu-1. Continue after the device that you just chose.';

/** Tests that `allocate` gives up quickly (rules 13 and 14). */
export function testImpossibleClaims(): void {
  it("doesn't reorder a request's GPUs when a later request fails (rule 13)", () => {
    const mismatched = nics({ [pcieRoot]: 'pci0' }, { [pcieRoot]: 'pci1' });
    const withGpus = (count: number, total: number): Case => [
      [claim([request('gpus', count), request('links', 2, 'nic')], match(pcieRoot, 'links'))],
      inventory([gpus(...repeat(total, {})), mismatched]),
    ];
    // An allocator that always gives up shouldn't earn this group's points.
    checkAllocate([[claim([request('gpus', 7)])], inventory([gpus(...repeat(7, {}))])]);
    expectGivesUp(...withGpus(5, 10), everyOrder);
    expectGivesUp(...withGpus(12, 12), everyOrder, maxReads.large);
  });

  it("doesn't build on choices that break a constraint (rule 13)", () => {
    expectGivesUp(
      [claim([request('train', 3), request('test', 3)], sameNuma)],
      inventory([gpusOn(0, 0, 1, 1, 2, 2, 3, 3, 4, 4, 5, 5)]),
      'Check the constraints after each choice, not only once every request has its devices.',
    );
    const requests = [request('train', 3), request('spare', 1), request('test', 3)];
    expectGivesUp(
      [claim(requests, match(numaNode, 'train', 'test'))],
      onSeparateNumaNodes(12),
      'Check a constraint after each choice, even if it lists a request that has no devices yet.',
    );
    adviseOnWholeSets();
  });

  it("doesn't try every order of a NUMA node's GPUs (rule 13)", () => {
    const node = inventory([gpusOn(...repeat(8, 0), ...repeat(8, 1))]);
    expectGivesUp([claim([request('gpus', 9)], sameNuma)], node, everyOrder, maxReads.large);
  });

  it("doesn't search if one request has too few devices (rule 14)", () => {
    expectGivesUp(
      [claim([request('gpus', 16), request('links', 2, 'nic')], match(numaNode, 'gpus'))],
      inventory([gpusOn(...repeat(32, 0)), nics({})]),
      '"links" needs 2 devices and only 1 is selectable, so no choice of GPUs can help.',
    );
  });

  it("doesn't search if the counts add up to more devices than there are (rule 14)", () => {
    expectGivesUp(
      repeat(13, claim([request('gpus', 1)], sameNuma)),
      inventory([gpusOn(...repeat(12, 0)), nics({})]),
      'The requests need 13 devices in all, and only 12 different ones are selectable.',
    );
  });
}

/**
 * A released solution chooses all of a request's devices before it checks the constraints. It has
 * to keep passing, so this only shows advice.
 */
function adviseOnWholeSets(): void {
  const claims = [claim([request('gpus', 5)], sameNuma)];
  if (runSearch(claims, onSeparateNumaNodes(20), maxReads.small) !== 'stopped') return;
  advise(
    `Asked for 5 GPUs on one NUMA node, out of 20 that are all on different ones, your allocate reads their attributes over ${maxReads.small} times. Check the constraints after each device that you choose, not only once a request has all of its devices (rule 13).`,
  );
}

function onSeparateNumaNodes(count: number): Inventory {
  return inventory([gpusOn(...Array(count).keys())]);
}

function repeat<T>(length: number, value: T): T[] {
  return Array.from({ length }, () => structuredClone(value));
}

function expectGivesUp(
  claims: readonly Claim[],
  node: Inventory,
  advice: string,
  limit: number = maxReads.small,
): void {
  const result = runSearch(claims, node, limit);
  if (result === 'stopped')
    throw new BrokenRule(
      `allocate was still searching after it had read the devices' attributes ${limit} times. ${advice}`,
    );
  expect(result, 'No valid allocation exists. Compared: the result of allocate').toBeUndefined();
}

/** Returns the result of `allocate`, or 'stopped' if it reads attributes over `limit` times. */
function runSearch(claims: readonly Claim[], node: Inventory, limit: number): unknown {
  attachCalls(() => [formatCall(claims, node)]);
  const evaluate = runBeside(allocate, createEvaluate);
  // Passed as it is, `allocate` would be called through the suite, with copies of its arguments.
  const [bound] = callAll([{ on: allocate, method: 'bind' }]) as [typeof allocate];
  return runBeside(allocate, allocateWithin, limit, bound, claims, node, evaluate);
}

/**
 * Runs in the sandbox, and stops a search that reads attributes too often. Unlike the time limit,
 * which catches searches that don't read them, this is quick and the same on every machine.
 */
function allocateWithin(
  limit: number,
  run: typeof allocate,
  claims: readonly Claim[],
  node: Inventory,
  evaluate: Evaluate,
): unknown {
  let reads = 0;
  for (const device of node.slices.flatMap(({ spec }) => spec.devices ?? [])) {
    const { attributes } = device;
    Object.defineProperty(device, 'attributes', {
      get() {
        if (++reads > limit) throw new Error('The search takes too long.');
        return attributes;
      },
    });
  }
  try {
    const result = run(claims, node, evaluate);
    if (reads <= limit) return result;
  } catch (error) {
    if (reads <= limit) throw error;
  }
  return 'stopped';
}
