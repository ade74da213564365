// @seed 2043389496
import { beforeEach, describe } from 'vitest';
import { clearCallLog } from './ask.ts';
import { testRandomPlans } from './groups/any-nodes.ts';
import { testRandomUpdates } from './groups/any-update.ts';
import { testSurplusPods } from './groups/find-surplus.ts';
import { testNodeEligibility } from './groups/judge-nodes.ts';
import { testNodePinning } from './groups/pin-pods.ts';
import { testPlanPods } from './groups/plan-pods.ts';
import { testRollingUpdates } from './groups/replace-pods.ts';
import { testScenarios } from './groups/stories.ts';

beforeEach(clearCallLog);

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
