// @seed 1661644906
import { describe } from 'vitest';
import { testDeletingEntries } from './groups/deleting-entries.ts';
import { testFields } from './groups/fields.ts';
import { testListsByKey } from './groups/lists-by-key.ts';
import { testMergePatch } from './groups/merge-patch.ts';
import { testRandomMergePatches, testRandomStrategicPatches } from './groups/random-patches.ts';

describe('Merge patch', () => {
  testMergePatch();
  testRandomMergePatches();
});
describe('Fields', testFields);
describe('Lists by key', testListsByKey);
describe('Deleting entries', () => {
  testDeletingEntries();
  testRandomStrategicPatches();
});
