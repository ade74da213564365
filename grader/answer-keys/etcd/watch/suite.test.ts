// The groups of the suite, in the order of the brief.
// @seed 1799361162
import { describe } from 'vitest';
import { checkCancel, checkInTime, checkTooLate } from './groups/end-watchers.ts';
import { checkAnyHistory } from './groups/follow-any-history.ts';
import { checkLargeStores } from './groups/follow-large-stores.ts';
import { checkReplay } from './groups/replay-past.ts';
import {
  checkLongSilence,
  checkSharedEvents,
  checkSharedOptions,
} from './groups/run-beside-hub.ts';
import { checkStories } from './groups/tell-stories.ts';
import { checkFilters, checkPreviousValues } from './groups/use-options.ts';
import { checkManyWatchers, checkNews, checkWholeRevisions } from './groups/watch-changes.ts';

describe('Watching new changes', () => {
  checkNews();
  checkWholeRevisions();
  checkManyWatchers();
  checkSharedOptions();
});
describe('Replaying the past', checkReplay);
describe('Filters and previous values', () => {
  checkFilters();
  checkPreviousValues();
  checkSharedEvents();
});
describe('Canceling and compaction', () => {
  checkTooLate();
  checkInTime();
  checkLongSilence();
  checkCancel();
  checkLargeStores();
  checkAnyHistory();
  checkStories();
});
