// The test groups, in the same order as the brief.
// @seed 1549238792
import { describe } from 'vitest';
import { testEnqueueKeys } from './groups/enqueue-keys.ts';
import { testFirstList, testWatch } from './groups/list-and-watch.ts';
import { testOpaqueEvents, testOpaqueList, testOpaqueTombstones } from './groups/opaque-objects.ts';
import { testProcessNextWorkItem } from './groups/processing-keys.ts';
import { testRandomHistories } from './groups/random-histories.ts';
import { testRelist } from './groups/relist.ts';
import { testLargeRelist, testSharedObjects } from './groups/sandboxed-handlers.ts';
import { testScenarios } from './groups/scenarios.ts';
import { testRandomQueueCalls, testWorkQueue } from './groups/work-queue.ts';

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
