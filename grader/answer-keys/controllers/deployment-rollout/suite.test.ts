// One group per step, in the same order as the brief.
// @seed 600345600

import { testFencePosts } from './groups/fence-posts.ts';
import { testRecreate } from './groups/recreate.ts';
import { testRollingUpdate } from './groups/rolling-update.ts';
import { testScalingDown } from './groups/scaling-down.ts';
import { testScalingUp } from './groups/scaling-up.ts';

testFencePosts();
testScalingUp();
testScalingDown();
testRollingUpdate();
testRecreate();
