// Registers the test groups in the order of the brief's steps.
// @seed 534814328

import { testExistingPods } from './groups/existing-pods.ts';
import { testListedPods } from './groups/listed-pods.ts';
import { testNewPods } from './groups/new-pods.ts';
import { testReuse } from './groups/reuse.ts';

testListedPods();
testExistingPods();
testNewPods();
testReuse();
