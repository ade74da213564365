// The groups in the order of the brief. Each is a step.
// @seed 534814328

import { testKeeping } from './groups/keeping.ts';
import { testListing } from './groups/listing.ts';
import { testPlacing } from './groups/placing.ts';
import { testReuse } from './groups/reuse.ts';

testListing();
testKeeping();
testPlacing();
testReuse();
