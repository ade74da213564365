// @seed 2009995105
import { describe } from 'vitest';
import { anyHistory } from './groups/any-history.ts';
import { createAndGet } from './groups/create-and-get.ts';
import { loseRaces } from './groups/races.ts';
import { status } from './groups/status.ts';
import { keepNothing, update } from './groups/update.ts';
import { watch } from './groups/watch.ts';
import { watchChanges } from './groups/watch-changes.ts';
import { watchForLong } from './groups/watch-for-long.ts';

describe('Create and get', createAndGet);
describe('Update', () => {
  update();
  loseRaces();
  keepNothing();
});
describe('Status', status);
describe('Watch', () => {
  watch();
  watchChanges();
  watchForLong();
  anyHistory();
});
