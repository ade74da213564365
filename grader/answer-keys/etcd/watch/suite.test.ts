// The groups run in the order of the brief.
// @seed 1799361162
import { describe } from 'vitest';
import {
  testCancel,
  testCanceledByCompaction,
  testSurvivingCompaction,
} from './groups/canceling.ts';
import { testManyEmptyDrains, testSharedEvents, testSharedOptions } from './groups/in-sandbox.ts';
import { testLargeStores } from './groups/large-stores.ts';
import { testRandomHistories } from './groups/random-histories.ts';
import { testReplay } from './groups/replay-past.ts';
import { testScenarios } from './groups/scenarios.ts';
import { testManyWatchers, testNewChanges, testWholeRevisions } from './groups/watch-changes.ts';
import { testFilters, testPreviousValues } from './groups/watch-options.ts';

describe('Watching new changes', () => {
  testNewChanges();
  testWholeRevisions();
  testManyWatchers();
  testSharedOptions();
});
describe('Replaying the past', testReplay);
describe('Filters and previous values', () => {
  testFilters();
  testPreviousValues();
  testSharedEvents();
});
describe('Canceling and compaction', () => {
  testCanceledByCompaction();
  testSurvivingCompaction();
  testManyEmptyDrains();
  testCancel();
  testLargeStores();
  testRandomHistories();
  testScenarios();
});
