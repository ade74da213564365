// @seed 1442350364
import { describe } from 'vitest';
import { testAnyLoad } from './groups/any-load.ts';
import { testAnyWishes } from './groups/any-wishes.ts';
import { testLimits } from './groups/limits.ts';
import { testMissingNumbers } from './groups/missing-numbers.ts';
import { testSeveralMetrics } from './groups/several-metrics.ts';
import { testTheRatio } from './groups/the-ratio.ts';
import { testTheWholeController } from './groups/the-whole-controller.ts';
import { testTheWindow } from './groups/the-window.ts';

describe('The ratio', testTheRatio);
describe('Missing metrics', () => {
  testMissingNumbers();
  testAnyLoad();
});
describe('Several metrics', testSeveralMetrics);
describe('Stabilization window', () => {
  testTheWindow();
  testAnyWishes();
});
describe('Limits', () => {
  testLimits();
  testTheWholeController();
});
