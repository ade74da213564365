// @seed 2009995105
import { describe } from 'vitest';
import { testCreateAndGet } from './groups/create-and-get.ts';
import { testRaces } from './groups/races.ts';
import { testRandomHistories } from './groups/random-histories.ts';
import { testStatus } from './groups/status.ts';
import { testNoLeak, testUpdate } from './groups/update.ts';
import { testWatchStart } from './groups/watch.ts';
import { testWatchEvents } from './groups/watch-changes.ts';
import { testWatchLifecycle } from './groups/watch-lifecycle.ts';

describe('Create and get', testCreateAndGet);
describe('Update', () => {
  testUpdate();
  testRaces();
  testNoLeak();
});
describe('Status', testStatus);
describe('Watch', () => {
  testWatchStart();
  testWatchEvents();
  testWatchLifecycle();
  testRandomHistories();
});
