// The groups run in the order of the brief.
// @seed 1799361162
import { describe } from 'vitest';
import {
  testCancel,
  testCanceledByCompaction,
  testSurvivingCompaction,
} from './groups/end-watchers.ts';
import { testRandomHistories } from './groups/follow-any-history.ts';
import { testLargeStores } from './groups/follow-large-stores.ts';
import { testReplay } from './groups/replay-past.ts';
import {
  testManyEmptyDrains,
  testSharedEvents,
  testSharedOptions,
} from './groups/run-beside-hub.ts';
import { testScenarios } from './groups/tell-stories.ts';
import { testFilters, testPreviousValues } from './groups/use-options.ts';
import { testManyWatchers, testNewChanges, testWholeRevisions } from './groups/watch-changes.ts';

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
