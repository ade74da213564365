// The test groups, in the same order as the brief.
// @seed 1549238792
import { describe } from 'vitest';
import { testRandomHistories } from './groups/follow-any-history.ts';
import { testFirstList, testWatch } from './groups/follow-changes.ts';
import {
  testOpaqueEvents,
  testOpaqueList,
  testOpaqueTombstones,
} from './groups/keep-objects-whole.ts';
import { testRandomQueueCalls, testWorkQueue } from './groups/queue-keys.ts';
import { testRelist } from './groups/replace-list.ts';
import { testLargeRelist, testSharedObjects } from './groups/run-beside-informer.ts';
import { testScenarios } from './groups/tell-stories.ts';
import { testEnqueueKeys, testProcessNextWorkItem } from './groups/work-on-keys.ts';

describe('First list', () => {
  testFirstList();
  testOpaqueList();
});
describe('Watch', () => {
  testWatch();
  testOpaqueEvents();
  testSharedObjects();
});
describe('Relisting', () => {
  testRelist();
  testOpaqueTombstones();
  testLargeRelist();
  testRandomHistories();
});
describe('Work queue', () => {
  testWorkQueue();
  testRandomQueueCalls();
});
describe('Processing keys', () => {
  testEnqueueKeys();
  testProcessNextWorkItem();
  testScenarios();
});
