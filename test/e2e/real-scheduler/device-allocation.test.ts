import { beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { expressions } from '../../../cluster/kubernetes/apiserver/cel/compile.ts';
import { createDeviceEvaluator } from '../../../cluster/kubernetes/apiserver/cel/device-evaluator.ts';
import {
  device,
  driver,
  selectorCases,
} from '../../../cluster/kubernetes/apiserver/cel/testing/selector-cases.ts';
import { allocateClaims } from '../../../cluster/kubernetes/components/scheduler/devices/allocate-claims.ts';
import { AllocationError } from '../../../cluster/kubernetes/components/scheduler/devices/search.ts';
import {
  allocate,
  type Choice,
  type Claim,
  isSelectable,
  listFreeDevices,
  meetsConstraint,
} from '../../../grader/answer-keys/scheduler/device-allocation/reference.ts';
import { findMissingProgram } from '../../oracle/kube-apiserver.ts';
import { nightly } from '../../support/nightly.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { classes, generateScenarios, type Scenario } from './generate-scenarios.ts';
import { findMissingScheduler, timeoutMs } from './kube-scheduler.ts';
import { type Outcome, scheduleScenarios } from './schedule-scenarios.ts';

const missing = findMissingProgram() ?? findMissingScheduler();
if (missing) reportSkipped(`device allocation is not compared, because ${missing}`);

const parts = await loadReferences();
const evaluate = createDeviceEvaluator(() => expressions);
const selectors = selectorCases.map(([expression], i) =>
  createSelectorScenario(`selector-${i}`, expression),
);

/** The scheduler's work grows with the square of the number of scenarios. */
const runs = [
  { title: 'a sample', exactCount: 120, fullCount: 120, tier: {} },
  { title: 'all scenarios', exactCount: 400, fullCount: 300, tier: nightly },
];

for (const { title, exactCount, fullCount, tier } of runs)
  describe.skipIf(missing)(`the real kube-scheduler, on ${title}`, tier, () => {
    const exact = generateScenarios('exact', exactCount);
    const full = generateScenarios('full', fullCount);
    let real: Map<string, Outcome>;

    beforeAll(async () => {
      real = await scheduleScenarios([...exact, ...full, ...selectors]);
    }, 2 * timeoutMs);

    function findDisagreements(
      scenarios: readonly Scenario[],
      decide: (scenario: Scenario) => Outcome,
    ): string[] {
      return scenarios.flatMap((each) => {
        const expected = real.get(each.name);
        const actual = decide(each);
        return expected === actual
          ? []
          : `real: ${expected}, ours: ${actual}, ${JSON.stringify(each)}`;
      });
    }

    it('agrees with the reference solution on whether claims can be allocated', () => {
      expect(findDisagreements(exact, allocateWithReference)).toEqual([]);
    });

    it('agrees with the cluster, including on alternatives, All, admin access and changing pools', () => {
      expect(findDisagreements([...exact, ...full], allocateWithCluster)).toEqual([]);
    });

    it('agrees with the cluster on which selectors match, and which fail', () => {
      expect(findDisagreements(selectors, allocateWithCluster)).toEqual([]);
    });

    it('disagrees with a greedy allocator in over a tenth of the scenarios', () => {
      expect(findDisagreements(exact, allocateGreedily).length).toBeGreaterThan(exact.length / 10);
    });

    it.each(['allocated', 'unsatisfiable'])(
      'finds over a quarter of the scenarios %s',
      (outcome) => {
        for (const scenarios of [exact, full])
          expect(scenarios.filter(({ name }) => real.get(name) === outcome).length).toBeGreaterThan(
            scenarios.length / 4,
          );
      },
    );
  });

function allocateWithReference({ claims, slices, allocated }: Scenario): Outcome {
  return allocate(claims as readonly Claim[], { slices, classes, allocated }, evaluate)
    ? 'allocated'
    : 'unsatisfiable';
}

function allocateWithCluster({ name, claims, slices, allocated }: Scenario): Outcome {
  const objects = claims.map((devices, i) => ({
    metadata: { name: `claim-${i}` },
    spec: { devices },
  }));
  const context = { parts, slices, classes, allocated, evaluate };
  try {
    return allocateClaims(objects, { metadata: { name } }, context) ? 'allocated' : 'unsatisfiable';
  } catch (error) {
    if (error instanceof AllocationError) return 'error';
    throw error;
  }
}

/** Follows every rule, but always takes the first device that fits and never reconsiders. */
function allocateGreedily({ claims, slices, allocated }: Scenario): Outcome {
  const free = new Set(listFreeDevices({ slices, classes, allocated }));
  for (const { requests, constraints = [] } of claims as readonly Claim[]) {
    const chosen: Choice[] = [];
    for (const request of requests.flatMap((each) => Array(each.exactly.count).fill(each))) {
      const choice = [...free]
        .filter((candidate) => isSelectable(candidate, request, classes, evaluate))
        .map((candidate) => ({ request: request.name, candidate }))
        .find((next) => constraints.every((each) => meetsConstraint([...chosen, next], each)));
      if (!choice) return 'unsatisfiable';
      chosen.push(choice);
      free.delete(choice.candidate);
    }
  }
  return 'allocated';
}

function createSelectorScenario(name: string, expression: string): Scenario {
  const pool = { name, generation: 1, resourceSliceCount: 1 };
  const exactly = { deviceClassName: 'any', count: 1, selectors: [{ cel: { expression } }] };
  return {
    name,
    slices: [{ spec: { driver, pool, nodeName: name, devices: [device] } }],
    allocated: [],
    claims: [{ requests: [{ name: 'gpu', exactly }] }],
  };
}
