// One group per step, in the same order as the brief.
// @seed 600345600

import { testFencePosts } from './groups/fence-posts.ts';
import { testScalingUp } from './groups/growing.ts';
import { testRecreate } from './groups/recreate.ts';
import { testRollingUpdate } from './groups/rolling.ts';
import { testScalingDown } from './groups/shrinking.ts';

testFencePosts();
testScalingUp();
testScalingDown();
testRollingUpdate();
testRecreate();
