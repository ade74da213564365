// @seed 1442350364
import { describe } from 'vitest';
import { testController } from './groups/controller.ts';
import { testLimits } from './groups/limits.ts';
import { testMissingMetrics } from './groups/missing-metrics.ts';
import { testRandomLoads } from './groups/random-loads.ts';
import { testRandomRecommendations } from './groups/random-recommendations.ts';
import { testRatio } from './groups/ratio.ts';
import { testSeveralMetrics } from './groups/several-metrics.ts';
import { testStabilizationWindow } from './groups/stabilization-window.ts';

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
