// One group per step, in the same order as the brief.
// @seed 285665639

import { testBestFit } from './groups/best-fit.ts';
import { testBinding } from './groups/binding.ts';
import { testClaimRequirements } from './groups/claim-requirements.ts';
import { testDeletedClaims } from './groups/deleted-claims.ts';
import { testReserved } from './groups/reserved.ts';

testClaimRequirements();
testBestFit();
testReserved();
testBinding();
testDeletedClaims();
