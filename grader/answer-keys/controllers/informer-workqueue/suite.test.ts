// The test groups, in the same order as the brief.
// @seed 1549238792
import { describe } from 'vitest';
import { checkAnyHistory } from './groups/follow-any-history.ts';
import { checkFirstList, checkWatch } from './groups/follow-changes.ts';
import {
  checkWholeEvents,
  checkWholeList,
  checkWholeTombstones,
} from './groups/keep-objects-whole.ts';
import { checkAnyCalls, checkQueue } from './groups/queue-keys.ts';
import { checkNewList } from './groups/replace-list.ts';
import { checkLongList, checkSharedObjects } from './groups/run-beside-informer.ts';
import { checkStories } from './groups/tell-stories.ts';
import { checkEnqueueKeys, checkWorkItem } from './groups/work-on-keys.ts';

describe('First list', () => {
  checkFirstList();
  checkWholeList();
});
describe('Watch', () => {
  checkWatch();
  checkWholeEvents();
  checkSharedObjects();
});
describe('Relisting', () => {
  checkNewList();
  checkWholeTombstones();
  checkLongList();
  checkAnyHistory();
});
describe('Work queue', () => {
  checkQueue();
  checkAnyCalls();
});
describe('Processing keys', () => {
  checkEnqueueKeys();
  checkWorkItem();
  checkStories();
});
