// One group per step, in the same order as the brief.
// @seed 285665639

import { testBestFit } from './groups/best-fit.ts';
import { testDeletedClaims } from './groups/deleted-claims.ts';
import { testClaimRequirements } from './groups/large-enough.ts';
import { testReserved } from './groups/reserved.ts';
import { testBinding } from './groups/two-writes.ts';

testClaimRequirements();
testBestFit();
testReserved();
testBinding();
testDeletedClaims();
