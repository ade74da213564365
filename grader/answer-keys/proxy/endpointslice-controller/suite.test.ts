// Registers the test groups in the order of the brief's steps.
// @seed 534814328

import { testExistingPods } from './groups/keeping.ts';
import { testListedPods } from './groups/listing.ts';
import { testNewPods } from './groups/placing.ts';
import { testReuse } from './groups/reuse.ts';

testListedPods();
testExistingPods();
testNewPods();
testReuse();
