// @seed 2043389496
import { describe } from 'vitest';
import { testSurplusPods } from './groups/find-surplus.ts';
import { testNodeEligibility } from './groups/node-eligibility.ts';
import { testNodePinning } from './groups/pin-pods.ts';
import { testPlanPods } from './groups/plan-pods.ts';
import { testRandomPlans } from './groups/random-plans.ts';
import { testRandomUpdates } from './groups/random-updates.ts';
import { testRollingUpdates } from './groups/replace-pods.ts';
import { testScenarios } from './groups/scenarios.ts';

describe('Node eligibility', testNodeEligibility);
describe('Surplus Pods', testSurplusPods);
describe('All nodes', () => {
  testPlanPods();
  testRandomPlans();
});
describe('Pinning to a node', testNodePinning);
describe('Rolling updates', () => {
  testRollingUpdates();
  testRandomUpdates();
  testScenarios();
});
