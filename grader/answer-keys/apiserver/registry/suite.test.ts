// @seed 2009995105
import { describe } from 'vitest';
import { testCreateAndGet } from './groups/create-and-get.ts';
import { testRaces } from './groups/races.ts';
import { testRandomHistories } from './groups/random-histories.ts';
import { status } from './groups/status.ts';
import { keepNothing, update } from './groups/update.ts';
import { watch } from './groups/watch.ts';
import { watchChanges } from './groups/watch-changes.ts';
import { watchForLong } from './groups/watch-for-long.ts';

describe('Create and get', testCreateAndGet);
describe('Update', () => {
  update();
  testRaces();
  keepNothing();
});
describe('Status', status);
describe('Watch', () => {
  watch();
  watchChanges();
  watchForLong();
  testRandomHistories();
});
