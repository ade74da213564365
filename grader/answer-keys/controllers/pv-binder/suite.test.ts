// One group per step, in the same order as the brief.
// @seed 285665639

import { testBestFit } from './groups/best-fit.ts';
import { testDeletedClaims } from './groups/deleted-claims.ts';
import { testLargeEnough } from './groups/large-enough.ts';
import { testReserved } from './groups/reserved.ts';
import { testTwoWrites } from './groups/two-writes.ts';

testLargeEnough();
testBestFit();
testReserved();
testTwoWrites();
testDeletedClaims();
