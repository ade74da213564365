// The groups in the order of the brief. Each is a step.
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
