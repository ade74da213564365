// @seed 2108726149
import { describe } from 'vitest';
import { testEvictionTaints } from './groups/eviction-taints.ts';
import { testHeartbeats } from './groups/heartbeats.ts';
import { testRandomQueues } from './groups/random-queues.ts';
import { testRateLimiting } from './groups/rate-limiting.ts';
import { testScenarios } from './groups/scenarios.ts';
import { testSilence } from './groups/silence.ts';
import { testTaintOrder } from './groups/taint-order.ts';
import { testZones } from './groups/zones.ts';

describe('Heartbeats', () => {
  testHeartbeats();
  testSilence();
});
describe('Zones', testZones);
describe('Rate limiting', () => {
  testRateLimiting();
  testRandomQueues();
});
describe('NoExecute taints', () => {
  testEvictionTaints();
  testTaintOrder();
  testScenarios();
});
