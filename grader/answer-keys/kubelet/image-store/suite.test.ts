// The groups run in the order of the brief, with one file per group.
// @seed 364687154
import { testMergingLayers } from './groups/file-system.ts';
import { testGarbageCollection } from './groups/full-disk.ts';
import { testNames } from './groups/names.ts';
import { testPullPolicy } from './groups/pull-policy.ts';
import { testTagsAndLayers } from './groups/tags-and-layers.ts';

testNames();
testPullPolicy();
testTagsAndLayers();
testMergingLayers();
testGarbageCollection();
