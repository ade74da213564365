// One group per step, in the same order as the brief.
// @seed 600345600

import { testFencePosts } from './groups/fence-posts.ts';
import { testGrowing } from './groups/growing.ts';
import { testRecreate } from './groups/recreate.ts';
import { testRolling } from './groups/rolling.ts';
import { testShrinking } from './groups/shrinking.ts';

testFencePosts();
testGrowing();
testShrinking();
testRolling();
testRecreate();
