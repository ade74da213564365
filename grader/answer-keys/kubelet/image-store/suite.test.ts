// The groups run in the order of the brief, with one file per group.
// @seed 364687154

import { testGarbageCollection } from './groups/garbage-collection.ts';
import { testMergingLayers } from './groups/merging-layers.ts';
import { testNames } from './groups/names.ts';
import { testPullPolicy } from './groups/pull-policy.ts';
import { testTagsAndLayers } from './groups/tags-and-layers.ts';

testNames();
testPullPolicy();
testTagsAndLayers();
testMergingLayers();
testGarbageCollection();
