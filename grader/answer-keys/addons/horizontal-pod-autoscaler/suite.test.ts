// @seed 1442350364
import { describe } from 'vitest';
import { testRandomLoads } from './groups/any-load.ts';
import { testRandomRecommendations } from './groups/any-wishes.ts';
import { testLimits } from './groups/limits.ts';
import { testMissingMetrics } from './groups/missing-numbers.ts';
import { testSeveralMetrics } from './groups/several-metrics.ts';
import { testRatio } from './groups/the-ratio.ts';
import { testController } from './groups/the-whole-controller.ts';
import { testStabilizationWindow } from './groups/the-window.ts';

describe('The ratio', testRatio);
describe('Missing metrics', () => {
  testMissingMetrics();
  testRandomLoads();
});
describe('Several metrics', testSeveralMetrics);
describe('Stabilization window', () => {
  testStabilizationWindow();
  testRandomRecommendations();
});
describe('Limits', () => {
  testLimits();
  testController();
});
